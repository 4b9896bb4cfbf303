// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.HashMap;
import java.util.Map;

import io.synod.ReplicatedStateMachine;
import io.synod.support.ServiceState;

/** The services among the parts of a state machine. Any thread may read this. */
public final class ServiceStates
{
    private record Part(VersionedPart versions, ServiceState state)
    {
    }

    private final Part[] parts;
    private final MachineVersions versions;

    public ServiceStates(final ReplicatedStateMachine machine, final MachineVersions versions)
    {
        this.versions = versions;
        final Map<Long, ServiceState> byKey = new HashMap<>();
        machine.versionParts((code, key) -> byKey.put(key, code == null ? null : code.serviceState()));
        parts = versions.versioned().stream().map(part -> new Part(part, byKey.get(part.key())))
            .filter(part -> part.state != null).toArray(Part[]::new);
    }

    public MachineVersions versions()
    {
        return versions;
    }

    /** The sum of the active versions, which rises with each activation; 0 if no service is active. */
    public long activeVersions()
    {
        long sum = 0;
        for (final Part part : parts)
        {
            sum += part.versions.active();
        }
        return sum;
    }

    /** See {@link ServiceState#isLarge}. */
    public boolean isAnyLarge()
    {
        for (final Part part : parts)
        {
            if (part.state.isLarge())
            {
                return true;
            }
        }
        return false;
    }
}

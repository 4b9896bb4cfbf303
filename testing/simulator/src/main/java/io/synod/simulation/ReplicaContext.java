// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.concurrent.ScheduledExecutorService;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.NamedLogs;

/** The {@link MachineContext} of a replica in a {@link LogsSimulation}. Each restart creates a new instance. */
abstract class ReplicaContext implements MachineContext
{
    final VirtualProcess process;
    private final LogInfo info;
    private final int memberId;

    ReplicaContext(final SimulatedCatalog catalog, final LogInfo info, final int memberId)
    {
        this.info = info;
        this.memberId = memberId;
        process = catalog.newProcess(memberId, "replica " + memberId + " of " + info.name());
    }

    @Override
    public final String logName()
    {
        return info.name();
    }

    @Override
    public final int logId()
    {
        return info.id();
    }

    @Override
    public final LogOptions options()
    {
        return info.options();
    }

    @Override
    public final int memberId()
    {
        return memberId;
    }

    @Override
    public final NamedLogs logs()
    {
        return process;
    }

    @Override
    public final ScheduledExecutorService executor()
    {
        return process.executor;
    }

    @Override
    public final void onClose(final Runnable action)
    {
        process.onKill(action);
    }
}

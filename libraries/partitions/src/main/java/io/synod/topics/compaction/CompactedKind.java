// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.nio.file.Path;

import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.spi.ReplicaContext;
import io.synod.spi.ReplicaHost;

/** Creates the state machines of compacted partitions. Each node has one instance, and so one {@link Cleaner}. */
public final class CompactedKind implements MachineKind
{
    private final Cleaner cleaner = Cleaner.withThread();

    @Override
    public String name()
    {
        return Compaction.KIND;
    }

    /** Outside a member, as in a replay or a simulation, the files are temporary and are never cleaned. */
    @Override
    public ReplicatedStateMachine create(final MachineContext context)
    {
        final ReplicaHost host = context instanceof ReplicaContext replica ? replica.host() : null;
        final Path directory = host == null ? Path.of(System.getProperty("java.io.tmpdir")) : host.scratchDirectory();
        final CompactedMachine machine = new CompactedMachine(directory, context::options, cleaner, host);
        context.onClose(machine::close);
        if (host != null)
        {
            host.share(machine);
        }
        return machine;
    }
}

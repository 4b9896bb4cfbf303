// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.List;
import java.util.Map;

import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.recovery.copy.LogCopy;

/** Writes and reads the log of an atomic appender, for tests in other packages. */
public final class AppenderCommands
{
    public static final ReplicatedStateMachine.Timers NO_TIMERS = new ReplicatedStateMachine.Timers()
    {
        @Override
        public void schedule(final long timerId, final long deadlineNs)
        {
            // No timer fires in these tests.
        }

        @Override
        public void cancel(final long timerId)
        {
            // Nothing is scheduled.
        }
    };

    private AppenderCommands()
    {
    }

    /** The command that stores the first position under a name. */
    public static byte[] move(final String name, final LogPosition next)
    {
        final List<String> names = StoredPosition.namesOf(name);
        final List<Long> values = StoredPosition.of(next).values();
        final AtomicBatch batch = new AtomicBatch();
        for (int index = 0; index < names.size(); index++)
        {
            batch.moves.put(names.get(index), new AtomicBatch.Move(0, values.get(index)));
        }
        return batch.toBytes();
    }

    public static byte[] append(final String target, final byte[] command)
    {
        return new AtomicBatch().add(target, command).toBytes();
    }

    public static byte[] acknowledgeFirst(final int appenderId, final String target)
    {
        return Envelope.begin(Envelope.ACKNOWLEDGE).writeInt(appenderId)
            .writeAll(List.of(target), (name, out) -> out.writeText(name).writeLong(1)).toBytes();
    }

    public static LogOptions targetOptions(final String appender)
    {
        return LogOptions.defaults().withMachine(TargetMachine.KIND).withProperty(TargetMachine.APPENDER, appender);
    }

    public static List<LogPosition> positionsIn(final LogCopy appender)
    {
        final MachineKind kind = new AtomicAppender.AppenderKind();
        final MessageLinks links = new MessageLinks(List.of(appender), Map.of(kind.name(), kind), finding -> {});
        return List.copyOf(((AppenderMachine)links.machineOf(appender).orElseThrow()).positions().values());
    }
}

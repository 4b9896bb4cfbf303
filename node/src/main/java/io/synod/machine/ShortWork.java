// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import io.synod.ReplicatedStateMachine;
import io.synod.feed.EntryReader;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.transport.client.BatchCursor;
import io.synod.transport.client.MachineMethod;

/**
 * Determines whether a decided entry can be applied within microseconds. The replica thread may apply such an entry
 * itself, instead of waking the applier thread.
 */
final class ShortWork
{
    private static final int MAX_COMMANDS = 16;
    private static final int MAX_BYTES = 4 << 10;

    private final EntryReader reader;
    private final ReplicatedStateMachine machine;
    private final MachineCalls calls;
    private final Sampler sampler;
    private final Entry entry = new Entry();
    private final BatchCursor batch = new BatchCursor();
    private final AppliedCommand command = new AppliedCommand(batch);

    ShortWork(
        final EntryReader reader, final ReplicatedStateMachine machine, final MachineCalls calls, final Sampler sampler)
    {
        this.calls = calls;
        this.sampler = sampler;
        this.reader = reader;
        this.machine = machine;
    }

    /**
     * Whether an entry has only a few commands, all of them quick to apply, fires no timer, and is not followed by
     * a sample. {@code deadlineNs} is the deadline of the next timer.
     */
    boolean isShortEntry(final long slot, final long deadlineNs)
    {
        return reader.read(slot, entry) && entry.timeNs() < deadlineNs && entry.kind() != EntryKind.RESTORED &&
            entry.kind() != EntryKind.VERSION && !sampler.isDueAfter(entry) &&
            (entry.kind() != EntryKind.BATCH || entry.length() <= MAX_BYTES && areShort());
    }

    private boolean areShort()
    {
        int commands = 0;
        boolean isShort = true;
        batch.wrap(entry.buffer(), entry.offset(), entry.length(), entry.firstSequence());
        while (isShort && batch.next())
        {
            commands++;
            isShort = commands <= MAX_COMMANDS && isShort();
        }
        return isShort;
    }

    private boolean isShort()
    {
        try
        {
            calls.enter(MachineMethod.IS_SHORT);
            final boolean isShort = machine.isShort(command.at(entry.timeNs()));
            command.endCall();
            return isShort;
        }
        catch (final Throwable ex)
        {
            // Ignore the error. If onCommand fails for this command too, that failure is reported with the sequence.
            return false;
        }
        finally
        {
            calls.exit();
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import io.synod.ReplicatedStateMachine;
import io.synod.feed.EntryReader;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.transport.client.BatchCursor;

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
    private final Entry entry = new Entry();
    private final BatchCursor batch = new BatchCursor();
    private final AppliedCommand command = new AppliedCommand(batch);

    ShortWork(final EntryReader reader, final ReplicatedStateMachine machine)
    {
        this.reader = reader;
        this.machine = machine;
    }

    /**
     * Whether an entry has only a few commands, all of them quick to apply, and fires no timer. {@code deadlineNs} is
     * the deadline of the next timer.
     */
    boolean isShortEntry(final long slot, final long deadlineNs)
    {
        return reader.read(slot, entry) && entry.timeNs() < deadlineNs && entry.kind() != EntryKind.RESTORED &&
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
            final boolean isShort = machine.isShort(command.at(entry.timeNs()));
            command.endCall();
            return isShort;
        }
        catch (final Throwable ex)
        {
            // Ignore the error. If onCommand fails for this command too, that failure is reported with the sequence.
            return false;
        }
    }
}

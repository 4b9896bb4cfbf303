// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import org.agrona.ExpandableArrayBuffer;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.BatchCursor;

/**
 * Builds the batches of subscriptions that do not get entries as they are stored. All subscriptions of a log share one
 * buffer, so a batch is built again if another subscription has had a turn since.
 */
final class BatchRewriter
{
    /** A longer buffer is not kept for short batches. */
    private static final int KEPT_LENGTH = 64 << 10;

    private final BatchCursor commands = new BatchCursor();
    private ExpandableArrayBuffer batch = new ExpandableArrayBuffer(0);
    private int length;
    /** For whom the batch was built, and its first sequence. */
    private Object owner;
    private long builtFrom;

    /**
     * Replaces an entry by its commands from {@code fromSequence} on that pass a filter, with skips for all others from
     * {@code firstSequence} on. Returns false, and leaves the entry as it is, if none passes.
     */
    boolean select(
        final Object reader,
        final Entry entry,
        final long firstSequence,
        final long fromSequence,
        final SubjectFilter filter)
    {
        if (!BatchDescriptor.hasSubjects(entry) && fromSequence >= filter.fromSequence())
        {
            return false;
        }
        if (owner != reader || builtFrom != firstSequence)
        {
            begin(entry);
            long next = firstSequence;
            commands.select(filter, fromSequence);
            while (commands.nextSelected())
            {
                addSkip(commands.sequence() - next);
                addCommand(commands.subjectLength());
                next = commands.sequence() + 1;
            }
            commands.clear();
            if (next == firstSequence)
            {
                return false;
            }
            addSkip(entry.nextSequence() - next);
            owner = reader;
            builtFrom = firstSequence;
        }
        entry.commandCount((int)(entry.nextSequence() - firstSequence)).firstSequence(firstSequence)
            .body(batch, 0, length);
        return true;
    }

    /** Replaces an entry by one skip, with the time of the last command that it covers. */
    void skip(final Entry entry, final long firstSequence, final long nextSequence, final long timeNs)
    {
        begin(entry.noBody());
        addSkip(nextSequence - firstSequence);
        entry.firstSequence(firstSequence).commandCount((int)(nextSequence - firstSequence)).timeNs(timeNs)
            .body(batch, 0, length);
    }

    /** Gives each command of a packed entry its own header. The result is the same for all subscriptions. */
    void unpack(final Entry entry)
    {
        if (owner != this || builtFrom != entry.firstSequence())
        {
            begin(entry);
            while (commands.next())
            {
                addCommand(commands.subjectLength());
            }
            commands.clear();
            owner = this;
            builtFrom = entry.firstSequence();
        }
        entry.body(batch, 0, length);
    }

    private void begin(final Entry entry)
    {
        if (batch.capacity() > KEPT_LENGTH && entry.length() == 0)
        {
            batch = new ExpandableArrayBuffer(0);
        }
        owner = null;
        length = 0;
        commands.wrap(entry.buffer(), entry.offset(), entry.length(), entry.firstSequence());
    }

    private void addSkip(final long count)
    {
        if (count > 0)
        {
            BatchDescriptor.putSkip(batch, length, count);
            length += BatchDescriptor.HEADER_LENGTH;
        }
    }

    private void addCommand(final int subjectLength)
    {
        final int bytes = commands.length() + subjectLength;
        BatchDescriptor.putHeader(batch, length, commands.sessionId(), commands.requestId(), bytes);
        batch.putBytes(length + BatchDescriptor.HEADER_LENGTH, commands.buffer(), commands.offset(), bytes);
        if (subjectLength > 0)
        {
            BatchDescriptor.splitSubject(batch, length, length, subjectLength);
        }
        length += BatchDescriptor.alignedLength(bytes);
    }
}

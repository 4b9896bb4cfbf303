// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.annotation.Internal;
import io.synod.protocol.BatchDescriptor;
import io.synod.support.SubjectBuffer;
import io.synod.support.SubjectFilter;

/** Iterates over the commands of a batch, without copying. */
@Internal
public final class BatchCursor
{
    private final UnsafeBuffer command = new UnsafeBuffer(0, 0);
    /** Null until a command has a subject. */
    private SubjectBuffer withSubject;
    private DirectBuffer buffer;
    private int next;
    private int limit;
    private long nextSequence;
    private int at;
    /** How many commands after the current one share its header. */
    private int sharing;
    private SubjectFilter filter;
    private long fromSequence;

    /** Starts before the first command of a batch, which must be well formed. */
    public BatchCursor wrap(final DirectBuffer batch, final int offset, final int length, final long firstSequence)
    {
        buffer = batch;
        next = offset;
        limit = offset + length;
        nextSequence = firstSequence;
        sharing = 0;
        return this;
    }

    /** Drops all references to the batch. */
    public void clear()
    {
        wrap(null, 0, 0, 0);
        command.wrap(0, 0);
        withSubject = null;
        filter = null;
    }

    public boolean next()
    {
        if (sharing > 0)
        {
            passSharing(1);
            return true;
        }
        if (next >= limit)
        {
            return false;
        }
        at = next;
        next += BatchDescriptor.storedLength(buffer, at);
        sharing = BatchDescriptor.commandsAt(buffer, at) - 1;
        nextSequence++;
        return true;
    }

    private void passSharing(final int count)
    {
        sharing -= count;
        nextSequence += count;
    }

    private boolean isShared(final int header)
    {
        return BatchDescriptor.commandsAt(buffer, header) > 1;
    }

    /**
     * Limits {@link #nextSelected} to the commands that are not before a sequence, and pass a filter. Call this after
     * {@link #wrap}. The filter is null for all commands; otherwise the batch may contain skips.
     */
    public BatchCursor select(final SubjectFilter newFilter, final long newFromSequence)
    {
        filter = newFilter;
        fromSequence = newFromSequence;
        return filter == null ? skipTo(fromSequence) : this;
    }

    /** Moves to the next selected command. If there is none, {@link #sequence} is the batch's last. */
    public boolean nextSelected()
    {
        return filter == null ? next() : nextMatch();
    }

    private boolean nextMatch()
    {
        while (next())
        {
            if (BatchDescriptor.isSkip(buffer, at))
            {
                nextSequence += requestId() - 1;
            }
            else if (sequence() >= fromSequence && matches())
            {
                return true;
            }
        }
        return false;
    }

    private boolean matches()
    {
        return filter.matches(sequence(), buffer, offset() + length(), subjectLength());
    }

    /** The number of consecutive empty commands from the current one on, up to {@code maxCount}. */
    public int emptyRun(final int maxCount)
    {
        if (isShared(at))
        {
            return Math.min(maxCount, sharing + 1);
        }
        final int most = Math.min(maxCount, (limit - at) / BatchDescriptor.HEADER_LENGTH);
        int count = 0;
        while (count < most && !isShared(at + count * BatchDescriptor.HEADER_LENGTH) && BatchDescriptor.HEADER_LENGTH ==
            BatchDescriptor.storedLength(buffer, at + count * BatchDescriptor.HEADER_LENGTH))
        {
            count++;
        }
        return count;
    }

    /** Moves to the last of the first {@code count} commands of an {@link #emptyRun}. */
    public void passEmpty(final int count)
    {
        if (isShared(at))
        {
            passSharing(count - 1);
            return;
        }
        next = at + count * BatchDescriptor.HEADER_LENGTH;
        at = next - BatchDescriptor.HEADER_LENGTH;
        nextSequence += count - 1;
    }

    /** Skips the commands before a sequence, so that {@link #next} moves to the command with that sequence. */
    public BatchCursor skipTo(final long sequence)
    {
        while (nextSequence < sequence && next())
        {
            passSharing((int)Math.min(sharing, sequence - nextSequence));
        }
        return this;
    }

    /**
     * Passes the command to a handler. The handler's buffer ends with the command, and is emptied after the call. So a
     * handler fails immediately if it reads beyond the command, or after the call.
     */
    public void handTo(final CommandHandler handler, final long timeNs)
    {
        if (subjectLength() > 0)
        {
            handWithSubject(handler, timeNs);
            return;
        }
        command.wrap(buffer, 0, offset() + length());
        handler.onCommand(sequence(), timeNs, sessionId(), command, offset(), length());
        command.wrap(command, 0, 0);
    }

    private void handWithSubject(final CommandHandler handler, final long timeNs)
    {
        final SubjectBuffer view = withSubject == null ? new SubjectBuffer() : withSubject;
        withSubject = view;
        view.show(buffer, offset() + length(), subjectLength());
        handler.onCommand(sequence(), timeNs, sessionId(), view, offset(), length());
        view.hide();
    }

    public long sequence()
    {
        return nextSequence - 1;
    }

    public long sessionId()
    {
        return BatchDescriptor.sessionId(buffer, at);
    }

    public long requestId()
    {
        return BatchDescriptor.requestId(buffer, at) + BatchDescriptor.commandsAt(buffer, at) - 1 - sharing;
    }

    public DirectBuffer buffer()
    {
        return buffer;
    }

    public int offset()
    {
        return at + BatchDescriptor.HEADER_LENGTH;
    }

    public int length()
    {
        return BatchDescriptor.length(buffer, at);
    }

    /** The length of the subject, which follows the command; 0 if there is none. */
    public int subjectLength()
    {
        return BatchDescriptor.subjectLength(buffer, at);
    }
}

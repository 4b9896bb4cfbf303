// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/**
 * One or more commands of a session, with consecutive request ids: a {@link CommandList} and flags. Every append has
 * this form, from the client's window to the leader's batch. Mutable and reusable; it does not copy the commands.
 */
@Internal
public final class AppendRequest
{
    /** No flags: each command is appended as if it had been sent alone. */
    public static final int PLAIN = 0;
    /** All commands go into one entry, or none does. */
    public static final int ATOMIC = 1;
    /** Each command is a {@link TaggedCommand}. */
    public static final int TAGGED = 2;

    private long sessionId;
    private long firstRequestId;
    private long oldestRequestId;
    private int flags;
    private int count;
    private DirectBuffer buffer;
    private int offset;
    private int length;

    /** Creates a request for a list that fills its buffer. */
    public static AppendRequest of(
        final long sessionId, final long firstRequestId, final int flags, final DirectBuffer list)
    {
        return new AppendRequest().begin(sessionId, firstRequestId, flags)
            .commands(list, 0, list.capacity(), CommandList.count(list, 0, list.capacity()));
    }

    /** Creates a request for a copy of one plain command. */
    public static AppendRequest of(final long sessionId, final long requestId, final byte[] command)
    {
        return of(sessionId, requestId, PLAIN, CommandList.of(command));
    }

    /** Begins a request within the narrow window. */
    public AppendRequest begin(final long newSessionId, final long newFirstRequestId, final int newFlags)
    {
        sessionId = newSessionId;
        firstRequestId = newFirstRequestId;
        flags = newFlags;
        oldestRequestId = 0;
        return this;
    }

    /** Sets the {@link #oldestRequestId}. */
    public AppendRequest wideAfter(final long newOldestRequestId)
    {
        oldestRequestId = newOldestRequestId;
        return this;
    }

    /** Sets the list, and its number of commands. */
    public AppendRequest commands(final DirectBuffer list, final int newOffset, final int newLength, final int newCount)
    {
        buffer = list;
        offset = newOffset;
        length = newLength;
        count = newCount;
        return this;
    }

    /** Makes this a copy of another request, with a list of as many substitutes, which fills its buffer. */
    public AppendRequest replacing(final AppendRequest other, final DirectBuffer substitutes)
    {
        return begin(other.sessionId, other.firstRequestId, other.flags).wideAfter(other.oldestRequestId)
            .commands(substitutes, 0, substitutes.capacity(), other.count);
    }

    /** Drops the reference to the list. */
    public void clear()
    {
        buffer = null;
    }

    public long sessionId()
    {
        return sessionId;
    }

    public long firstRequestId()
    {
        return firstRequestId;
    }

    public long lastRequestId()
    {
        return firstRequestId + count - 1;
    }

    /**
     * The session's oldest request without an acknowledgement, if this one is beyond the requests in flight that every
     * session may have; otherwise 0.
     */
    public long oldestRequestId()
    {
        return oldestRequestId;
    }

    public int flags()
    {
        return flags;
    }

    public boolean isAtomic()
    {
        return (flags & ATOMIC) != 0;
    }

    public boolean isTagged()
    {
        return (flags & TAGGED) != 0;
    }

    /** Whether this is one command without a subject or a condition. */
    public boolean isPlainCommand()
    {
        return count == 1 && !isTagged();
    }

    public int count()
    {
        return count;
    }

    public DirectBuffer buffer()
    {
        return buffer;
    }

    public int offset()
    {
        return offset;
    }

    public int length()
    {
        return length;
    }
}

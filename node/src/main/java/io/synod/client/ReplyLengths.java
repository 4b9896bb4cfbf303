// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.transport.client.MachineReplies;

/**
 * How long the answers of a state machine are. A client has fewer requests under way when they are long, so that
 * members can keep the answers until it has them, and so that it has room for them itself. It begins as if all were of
 * the greatest length. After some dozens of short ones there is no limit any more.
 */
final class ReplyLengths
{
    private final int room;
    /** There is no limit while answers are no longer than this. */
    private final int shortLength;
    private int expected = MachineReplies.MAX_LENGTH;

    private ReplyLengths(final int room, final int shortLength)
    {
        this.room = room;
        this.shortLength = shortLength;
    }

    /**
     * Has half of what members keep for a session, and of what they keep for a client that does not read. They have
     * room for so long a short answer to each request that a session may have in flight.
     */
    static ReplyLengths ofCommands()
    {
        return new ReplyLengths(8 << 20, MachineReplies.MAX_PART_LENGTH);
    }

    /** Has the rest: if an answer to a command finds none, the state machine waits. */
    static ReplyLengths ofQueries()
    {
        return new ReplyLengths(7 << 20, 1 << 10);
    }

    void add(final int length)
    {
        expected = Math.max(Math.max(length, shortLength), expected - (expected >> 4));
    }

    /** The most requests that may be without an answer. */
    int limit()
    {
        return expected == shortLength ? Integer.MAX_VALUE : room / expected;
    }
}

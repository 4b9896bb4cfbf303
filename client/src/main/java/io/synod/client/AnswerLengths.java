// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.transport.client.AnswerLimits;

/**
 * Estimates the length of the state machine's answers, and limits the requests in flight when they are long. This keeps
 * the answers within what members retain and the client can buffer. The estimate starts at the maximum length and falls
 * with each short answer. After some dozens of short answers, there is no limit.
 */
final class AnswerLengths
{
    private final int budget;
    /** There is no limit while answers are no longer than this. */
    private final int shortLength;
    private int expected = AnswerLimits.MAX_LENGTH;

    private AnswerLengths(final int budget, final int shortLength)
    {
        this.budget = budget;
        this.shortLength = shortLength;
    }

    /**
     * Creates the estimator for commands. A member limits the answer bytes that it retains for a session, and those
     * that it queues for a client. Both limits are at least 16 MiB, and the budget (the answer bytes allowed in flight)
     * is half of that. Short answers are exempt, because a member has space for a short answer to each request in
     * flight.
     */
    static AnswerLengths ofCommands()
    {
        return new AnswerLengths(8 << 20, AnswerLimits.MAX_PART_LENGTH);
    }

    /**
     * Creates the estimator for queries. Its budget and the budget for commands together fit into a member's answer
     * queue. A full queue would stall the state machine.
     */
    static AnswerLengths ofQueries()
    {
        return new AnswerLengths(7 << 20, 1 << 10);
    }

    void add(final int length)
    {
        expected = Math.max(Math.max(length, shortLength), expected - (expected >> 4));
    }

    /** The maximum number of unanswered requests. */
    int limit()
    {
        return expected == shortLength ? Integer.MAX_VALUE : budget / expected;
    }
}

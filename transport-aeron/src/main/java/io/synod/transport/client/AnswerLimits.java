// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** Limits and special values in state machine queries and results. */
@Internal
public final class AnswerLimits
{
    /** The maximum length of a result in bytes. */
    public static final int MAX_LENGTH = 1 << 20;

    /** The longest result that is sent in one frame, and the longest part of a longer result. */
    public static final int MAX_PART_LENGTH = 16 << 10;

    /** In a query: the state must include everything decided when the query arrives. Only a leader answers. */
    public static final long LATEST = -1;

    /** In a result: the member has no state machine. */
    public static final long NO_MACHINE = -1;

    /** In a result: the state machine threw an exception. */
    public static final long FAILED = -2;

    /** In a result: it was dropped because too many large results were queued for this client, which may retry. */
    public static final long AGAIN = -3;
    /** In place of a query's result: the state machine is running the query, so the client must not resend it. */
    public static final long RUNNING = -4;
    /** In place of a command's sequence, within a member and its snapshots: an operator has skipped the command. */
    public static final long SKIPPED = -5;

    private AnswerLimits()
    {
    }
}

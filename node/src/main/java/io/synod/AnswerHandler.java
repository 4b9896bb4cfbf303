// SPDX-License-Identifier: Apache-2.0
package io.synod;

import org.agrona.DirectBuffer;

/** Gets what the state machine answers to queries. Called by {@link Querier#poll}, in the order of the answers. */
@FunctionalInterface
public interface AnswerHandler
{
    /**
     * The state machine has answered.
     *
     * @param queryId that {@link Querier#ask} gave.
     * @param sequence   of the last command that the state had; 0 if it had none.
     * @param buffer     holds the answer; valid only during the call.
     * @param offset     of the answer in the buffer.
     * @param length     of the answer; 0 if the machine gave none.
     */
    void onAnswer(long queryId, long sequence, DirectBuffer buffer, int offset, int length);

    /**
     * There will be no answer.
     *
     * @param queryId that {@link Querier#ask} gave.
     * @param reason     {@link Appender#NO_STATE_MACHINE}, {@link Appender#QUERY_FAILED} or
     *                   {@link Appender#CONNECTION_LIMIT}; {@link Appender#describe} explains it.
     */
    default void onRefused(final long queryId, final long reason)
    {
        // For programs that know that all members host a state machine, and that it throws nothing.
    }
}

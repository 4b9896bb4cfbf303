// SPDX-License-Identifier: Apache-2.0
package io.synod;

import org.agrona.DirectBuffer;

/** Receives the results of queries. {@link Querier#poll} calls it in the order in which they arrive. */
@FunctionalInterface
public interface AnswerHandler
{
    /**
     * Called with the result of a query.
     *
     * @param queryId  the id that {@link Querier#ask} returned.
     * @param sequence the last command applied to the queried state; 0 if there was none.
     * @param buffer   contains the result; valid only during the call.
     * @param offset   where the result starts in the buffer.
     * @param length   the length of the result; 0 if the state machine did not reply.
     */
    void onAnswer(long queryId, long sequence, DirectBuffer buffer, int offset, int length);

    /**
     * Called when a query has failed and will have no result. By default this throws, and so does the poll.
     *
     * @param queryId the id that {@link Querier#ask} returned.
     * @param reason  {@link Appender#NO_STATE_MACHINE}, {@link Appender#QUERY_FAILED},
     *                {@link Appender#CONNECTION_LIMIT} or {@link Appender#REPLACED}; see {@link Appender#describe}.
     */
    default void onRefused(final long queryId, final long reason)
    {
        throw SynodException.of(reason);
    }
}

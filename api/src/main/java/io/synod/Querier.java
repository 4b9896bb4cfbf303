// SPDX-License-Identifier: Apache-2.0
package io.synod;

import org.agrona.DirectBuffer;

/**
 * Runs queries like {@link OrderedLog#query}, but without futures. Queries have no side effects, so they are retried
 * after any failure until there is a result.
 * <p>
 * A querier is not thread-safe. Use it from one thread, and call {@link #poll} for the results.
 */
public interface Querier extends AutoCloseable
{
    /**
     * Submits a query.
     *
     * @param query       contains the query, which is copied before the call returns.
     * @param offset      where the query starts in the buffer.
     * @param length      up to {@link ReplicatedStateMachine.Query#MAX_LENGTH}.
     * @param consistency how fresh the result must be. With {@link Consistency#atLeast}, the query waits indefinitely
     *     for that command to exist.
     * @return the query id, counting from 1; or {@link Appender#TOO_LONG}, {@link Appender#CLOSED}, or
     *         {@link Appender#BACK_PRESSURED} if several thousand queries are pending.
     */
    long ask(DirectBuffer query, int offset, int length, Consistency consistency);

    /**
     * Reports the results that have arrived.
     *
     * @param handler receives the results.
     * @return 0 if there was no work, in which case the caller may idle.
     */
    int poll(AnswerHandler handler);

    /** Returns the number of queries that have no result yet. */
    int waiting();

    /**
     * Returns the reason why linearizable queries cannot be served now. {@link Appender#describe} explains the code.
     *
     * @return {@link Appender#NOT_CONNECTED}, {@link Appender#CONNECTION_LIMIT} or {@link Appender#CLOSED}; 0 if they
     *         can be served.
     */
    long obstacle();

    /**
     * Abandons all pending queries. Any thread may call this method; it waits for a running {@link #poll} to return. If
     * a handler calls it, the querier closes at the end of that poll.
     */
    @Override
    void close();
}

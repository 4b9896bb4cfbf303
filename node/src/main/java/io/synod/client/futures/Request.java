// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletionStage;

import org.agrona.DirectBuffer;

import io.synod.Consistency;
import io.synod.client.aeron.RemoteClient;

/**
 * A command or a query, with its future and the kind of its result.
 *
 * @param count       as in {@link Commands}, like {@code number}; 1 for a query.
 * @param consistency the consistency of a query; null for a command.
 * @param <T>         a sequence or an answer.
 */
record Request<T>(
    DirectBuffer bytes, int count, long number, Consistency consistency, Outcome<T> outcome, AppendFuture<T> future)
{
    /** Returns the request id, or a code of {@link io.synod.Appender}. */
    long send(final RemoteClient client)
    {
        if (consistency != null)
        {
            return client.ask(bytes, 0, bytes.capacity(), consistency);
        }
        if (count > 1 || number != Commands.NO_NUMBER)
        {
            return client.offerAll(number, bytes, count);
        }
        return outcome == Outcome.SEQUENCE ?
            client.offer(bytes, 0, bytes.capacity()) : client.submit(bytes, 0, bytes.capacity());
    }

    void onAck(final long sequence)
    {
        future.settle(outcome.ofAck(sequence));
    }

    /**
     * Settles the future, unless the application has a continuation.
     *
     * @param reason why there is no answer; null if there is one.
     * @return the stage that the future now waits for; null if it is settled.
     */
    CompletionStage<T> onAnswer(final byte[] answer, final Throwable reason)
    {
        final CompletionStage<T> rest = outcome.goOn(answer, reason);
        if (rest == null)
        {
            settle(reason == null ? outcome.ofAnswer(answer) : null, reason);
        }
        return rest;
    }

    void settle(final T value, final Throwable reason)
    {
        if (reason == null)
        {
            future.settle(value);
        }
        else
        {
            future.settle(reason);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * What the future of a request completes with.
 *
 * @param <T> a sequence, an answer, or a value that the application derives from the answer.
 */
public interface Outcome<T>
{
    /** The sequence of the command. */
    Outcome<Long> SEQUENCE = new Outcome<>()
    {
        @Override
        public Long ofAck(final long sequence)
        {
            return sequence;
        }
    };

    /** Nothing: it is enough to know that the command is in the log. */
    Outcome<Void> NOTHING = new Outcome<>()
    {
    };

    /** The state machine's answer. */
    Outcome<byte[]> ANSWER = new Outcome<>()
    {
        @Override
        public boolean isAnswer()
        {
            return true;
        }

        @Override
        public byte[] ofAnswer(final byte[] answer)
        {
            return answer;
        }
    };

    /**
     * A value that the application derives from the answer or the failure.
     *
     * @param next gets either the answer or the failure; the other argument is null.
     */
    record Continued<T>(BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next) implements Outcome<T>
    {
        @Override
        public boolean isAnswer()
        {
            return true;
        }

        @Override
        public CompletionStage<T> goOn(final byte[] answer, final Throwable reason)
        {
            try
            {
                return next.apply(answer, reason);
            }
            catch (final Throwable ex)
            {
                return CompletableFuture.failedFuture(ex);
            }
        }
    }

    /** Whether the future waits for the answer of the state machine, and not only for the acknowledgement. */
    default boolean isAnswer()
    {
        return false;
    }

    /** The result for an acknowledged command whose answer is not awaited. */
    default T ofAck(final long sequence)
    {
        return null;
    }

    /** The result for the state machine's answer, if there is no continuation. */
    default T ofAnswer(final byte[] answer)
    {
        return null;
    }

    /**
     * Runs the continuation with the answer or the failure.
     *
     * @return the stage that the future now waits for; null if there is no continuation.
     */
    default CompletionStage<T> goOn(final byte[] answer, final Throwable reason)
    {
        return null;
    }
}

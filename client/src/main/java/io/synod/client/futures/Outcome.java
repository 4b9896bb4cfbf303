// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * What the future of a request completes with. Exactly one of the first three functions is set.
 *
 * @param ofAck    derives the result from the command's sequence, without waiting for the state machine's answer.
 * @param ofAnswer derives the result from the state machine's answer.
 * @param next the application's continuation. It is passed either the answer or the failure; the other argument is
 *     null.
 * @param ofFailure converts the failure of an append; null for any other request.
 * @param <T>      the type of the result.
 */
public record Outcome<T>(
    LongFunction<T> ofAck,
    Function<byte[], T> ofAnswer,
    BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next,
    UnaryOperator<Throwable> ofFailure)
{
    public static final Outcome<Long> SEQUENCE = appended(Long::valueOf, failure -> failure);
    /** No value: it is enough to know that the command is in the log. */
    public static final Outcome<Void> NOTHING = new Outcome<>(sequence -> null, null, null, null);
    public static final Outcome<byte[]> ANSWER = new Outcome<>(null, answer -> answer, null, null);

    public static <T> Outcome<T> continued(final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
    {
        return new Outcome<>(null, null, next, null);
    }

    /** For a command that is appended, not submitted. The loop calls both functions. */
    public static <T> Outcome<T> appended(final LongFunction<T> ofAck, final UnaryOperator<Throwable> ofFailure)
    {
        return new Outcome<>(ofAck, null, null, ofFailure);
    }

    boolean isAppend()
    {
        return ofFailure != null;
    }

    /** Returns what the future fails with; null if {@code failure} is. */
    Throwable converted(final Throwable failure)
    {
        return failure == null || ofFailure == null ? failure : ofFailure.apply(failure);
    }

    /** Whether the future waits for the state machine's answer, and not only for the acknowledgement. */
    boolean isAnswer()
    {
        return ofAck == null;
    }

    boolean isContinued()
    {
        return ofAck == null && ofAnswer == null;
    }
}

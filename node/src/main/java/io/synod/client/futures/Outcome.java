// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * What the future of a request completes with. Exactly one of the three functions is set.
 *
 * @param ofAck    derives the result from the command's sequence, without waiting for the state machine's answer.
 * @param ofAnswer derives the result from the state machine's answer.
 * @param next the application's continuation. It is passed either the answer or the failure; the other argument is
 *     null.
 * @param <T>      the type of the result.
 */
public record Outcome<T>(
    LongFunction<T> ofAck,
    Function<byte[], T> ofAnswer,
    BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
{
    public static final Outcome<Long> SEQUENCE = new Outcome<>(Long::valueOf, null, null);
    /** No value: it is enough to know that the command is in the log. */
    public static final Outcome<Void> NOTHING = new Outcome<>(sequence -> null, null, null);
    public static final Outcome<byte[]> ANSWER = new Outcome<>(null, answer -> answer, null);

    public static <T> Outcome<T> continued(final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
    {
        return new Outcome<>(null, null, next);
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

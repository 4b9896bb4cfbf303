// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;

/**
 * Finds a consistent cut for a backup of several logs that send each other messages. A cut is one point in each log,
 * such that restoring the logs to those points neither loses nor repeats a message.
 * <p>
 * This class pauses the outboxes of the logs, lets the caller record the last sequence of each log, and resumes them.
 * Messages in flight belong to the cut, and are delivered after a restore. If the caller dies, the pause ends after two
 * seconds. The caller needs the right {@code administer}.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class ConsistentCut
{
    private ConsistentCut()
    {
    }

    /**
     * Takes a cut.
     *
     * @param logs    all logs that {@linkplain Messaging#hasOutbox have an outbox}, and no others.
     * @param token   a nonzero number that no other cut uses, such as a random one.
     * @param atPause is called once all logs are paused. It must find the last decided sequence of each log.
     * @param <T> the type of the result of {@code atPause}.
     * @return the result of {@code atPause}. The future fails with {@link Reason#BACK_PRESSURED} if another cut is
     *         being taken, or if this one took too long; try again then. It waits for logs that have no leader.
     */
    @SuppressWarnings("FutureReturnValueIgnored")
    public static <T> CompletableFuture<T> take(
        final Collection<? extends OrderedLog> logs,
        final long token,
        final Supplier<? extends CompletionStage<T>> atPause)
    {
        Objects.requireNonNull(atPause, "atPause must not be null");
        if (token == 0)
        {
            throw new IllegalArgumentException("token must not be 0");
        }
        final List<OrderedLog> all = List.copyOf(logs);
        return submitToAll(all, Envelope.PAUSE, token, "another consistent cut is being taken: try again")
            .thenCompose(paused -> atPause.get())
            .handle((result, failure) ->
                submitToAll(all, Envelope.RELEASE, token, "the pause for a consistent cut has expired: try again")
                    .handle((released, releaseFailure) -> failure == null && releaseFailure == null ?
                        CompletableFuture.completedFuture(result) :
                        CompletableFuture.<T>failedFuture(failure == null ? releaseFailure : failure))
                    .thenCompose(Function.identity()))
            .thenCompose(Function.identity());
    }

    private static CompletableFuture<Void> submitToAll(
        final List<OrderedLog> logs, final int kind, final long token, final String ifRefused)
    {
        final byte[] command = Envelope.begin(kind).writeLong(token).toBytes();
        return CompletableFuture.allOf(logs.stream().map(log -> CompletableFuture.completedFuture(command)
            .thenCompose(log::submitAsync).thenAccept(reply ->
            {
                if (Envelope.resultOf(reply) == 0)
                {
                    throw new SynodException(Reason.BACK_PRESSURED, ifRefused);
                }
            })).toArray(CompletableFuture<?>[]::new));
    }
}

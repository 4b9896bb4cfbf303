// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;

import io.synod.Appender;
import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.machines.refusal.NoMachine;
import io.synod.machines.upgrade.TrailingRefusal;
import io.synod.support.Causes;

/** Sends requests to the store, and decodes the responses. */
final class StoreLog
{
    /** Decodes the part of a response that follows the header. */
    @FunctionalInterface
    interface Answer<T>
    {
        T read(long revision, MessageReader in);
    }

    /** The timeout of the query that looks for the cause of an unknown outcome. */
    private static final long LEADER_SECONDS = 3;

    private final OrderedLog log;
    private final AtomicLong lastRevision;
    /** Null if the caller may block while the log has no capacity. */
    private final StoreThreads threads;

    StoreLog(final OrderedLog log)
    {
        this(log, new AtomicLong(), null);
    }

    private StoreLog(final OrderedLog log, final AtomicLong lastRevision, final StoreThreads threads)
    {
        this.log = log;
        this.lastRevision = lastRevision;
        this.threads = threads;
    }

    /**
     * Returns a non-blocking variant for watches and leases, which run on the store's thread. If the log has no
     * capacity, a separate sender thread waits for it.
     */
    StoreLog withoutWaiting(final StoreThreads newThreads)
    {
        return new StoreLog(log, lastRevision, newThreads);
    }

    <T> CompletableFuture<T> submit(final byte[] command, final Answer<T> answer)
    {
        final BiFunction<byte[], Throwable, CompletableFuture<T>> next =
            (bytes, thrown) -> thrown == null ? readResult(bytes, answer) : explain(thrown);
        return threads == null ? started(() -> log.submit(command, next)) :
            send(() -> log.submitAsync(command), () -> log.submit(command, next), next);
    }

    /** Decodes a command's result. If fetching a long value fails, the error says that the command was applied. */
    private <T> CompletableFuture<T> readResult(final byte[] bytes, final Answer<T> answer)
    {
        final CompletableFuture<T> result = read(bytes, answer, Refusal.ANSWER_TOO_LONG);
        return result.isDone() && !result.isCompletedExceptionally() ? result :
            result.exceptionallyCompose(ex -> CompletableFuture.failedFuture(afterApplying(Causes.unwrap(ex))));
    }

    private static Throwable afterApplying(final Throwable cause)
    {
        final String message = "the change was applied, but its result could not be fetched: " + cause.getMessage();
        if (cause instanceof UnknownOutcomeException)
        {
            return new UnknownOutcomeException(Reason.RESULT_LOST, message).initCause(cause);
        }
        return cause instanceof SynodException ? new SynodException(Reason.RESULT_LOST, message, cause) : cause;
    }

    private <T> CompletableFuture<T> send(
        final Callable<CompletableFuture<byte[]>> atOnce,
        final Callable<CompletableFuture<T>> waiting,
        final BiFunction<byte[], Throwable, CompletableFuture<T>> next)
    {
        if (threads.executor().isShutdown())
        {
            return CompletableFuture.failedFuture(new SynodException(Reason.CLOSED, "the store was closed"));
        }
        return started(atOnce)
            .<CompletionStage<T>>handle((bytes, thrown) ->
                mustWait(thrown) ? threads.send(() -> started(waiting)) : next.apply(bytes, thrown))
            .thenCompose(Function.identity());
    }

    /** Whether nothing was sent, because the log has no capacity now or has only blocking methods. */
    private static boolean mustWait(final Throwable thrown)
    {
        final Throwable cause = Causes.unwrap(thrown);
        return cause instanceof RejectedExecutionException || cause instanceof UnsupportedOperationException;
    }

    private static <T> CompletableFuture<T> started(final Callable<CompletableFuture<T>> request)
    {
        try
        {
            return request.call();
        }
        catch (final Exception ex)
        {
            if (ex instanceof InterruptedException)
            {
                Thread.currentThread().interrupt();
            }
            return CompletableFuture.failedFuture(ex);
        }
    }

    /**
     * After an unknown outcome, sends a query to find out whether the members run a state machine at all. Without one,
     * a command just gets no response, whereas a query fails with {@code NO_STATE_MACHINE}.
     */
    private <T> CompletableFuture<T> explain(final Throwable thrown)
    {
        if (!(Causes.unwrap(thrown) instanceof UnknownOutcomeException) || Causes.hasReason(thrown, Reason.AFTER_GAP))
        {
            return CompletableFuture.failedFuture(thrown);
        }
        return query(new byte[]{Request.STATUS}, Consistency.LINEARIZABLE, (revision, in) -> null)
            .orTimeout(LEADER_SECONDS, TimeUnit.SECONDS)
            .handle((answer, why) -> Causes.hasReason(why, Reason.NO_STATE_MACHINE) ? withoutMachine() : thrown)
            .thenCompose(CompletableFuture::failedFuture);
    }

    /**
     * The error for members without a state machine. It is unsafe to retry: the command may be in the log, where a
     * state machine added later would apply it.
     */
    private static SynodException withoutMachine()
    {
        return SynodException.unsafeToRetry(
            Reason.NO_STATE_MACHINE, Appender.describe(Appender.NO_STATE_MACHINE), null);
    }

    CompletableFuture<Void> submitWithoutAnswer(final byte[] command)
    {
        return started(() -> log.submitWithoutAnswer(command));
    }

    <T> CompletableFuture<T> query(final byte[] query, final Consistency consistency, final Answer<T> answer)
    {
        Objects.requireNonNull(consistency, "consistency must not be null");
        final BiFunction<byte[], Throwable, CompletableFuture<T>> next = (bytes, thrown) ->
            thrown == null ? read(bytes, answer, Refusal.COMPACTED) : CompletableFuture.failedFuture(thrown);
        return threads == null ? started(() -> log.query(query, consistency, next)) :
            send(() -> log.queryAsync(query, consistency), () -> log.query(query, consistency, next), next);
    }

    CompletableFuture<ReadPage> read(final Read read, final Consistency consistency)
    {
        return read(read, consistency, page -> page);
    }

    <T> CompletableFuture<T> read(final Read read, final Consistency consistency, final Function<ReadPage, T> made)
    {
        return query(
            Request.of(read), consistency, (revision, in) -> made.apply(ReadPage.read(read, revision, in)));
    }

    long lastRevision()
    {
        return lastRevision.get();
    }

    /**
     * Decodes a response, and fetches the values that were too long for it.
     *
     * @param ifForgotten the refusal to report if one of those values has been compacted meanwhile.
     */
    private <T> CompletableFuture<T> read(final byte[] bytes, final Answer<T> answer, final Refusal ifForgotten)
    {
        final String advice = NoMachine.adviceFor(bytes, Store.class);
        if (advice != null)
        {
            throw new StoreException(Refusal.MALFORMED, 0, advice);
        }
        final MessageReader in = MessageReader.of(bytes);
        try
        {
            final int code = in.readByte();
            final long revision = in.readLong();
            if (code != 0)
            {
                final String text = in.readText();
                throw new StoreException(Refusal.of(TrailingRefusal.codeOf(code, in)), revision, text);
            }

            lastRevision.accumulateAndGet(revision, Math::max);
            final T found = answer.read(revision, in);
            CompletableFuture<T> whole = CompletableFuture.completedFuture(found);
            for (final KeyValue key : in.longValues)
            {
                whole = whole.thenCompose(before -> complete(key, ifForgotten).thenApply(done -> found));
            }
            return whole;
        }
        catch (final MalformedMessageException ex)
        {
            throw new StoreException(Refusal.MALFORMED, 0, "the reply is not from a store: check that the members " +
                "host a StoreMachine of this release or an earlier one: " + ex.getMessage());
        }
    }

    private CompletableFuture<Void> complete(final KeyValue key, final Refusal ifForgotten)
    {
        final byte[] query = Request.value(key);
        final Answer<Boolean> part = (revision, in) ->
        {
            in.readLong();
            final int length = in.readInt();
            key.append(in.readBytes());
            return key.valueWithoutCopy().length < length;
        };
        // Retry linearizably if the value is missing. The query may have gone to a member that lags behind the one that
        // sent the response.
        return Futures.recover(query(query, Consistency.LOCAL, part), ex ->
            Futures.refusalOf(ex) == Refusal.COMPACTED ? query(query, Consistency.LINEARIZABLE, part) : null)
            .exceptionallyCompose(ex -> CompletableFuture.failedFuture(Futures.refusalOf(ex) == Refusal.COMPACTED ?
                new StoreException(ifForgotten, lastRevision(), Causes.unwrap(ex).getMessage()) : ex))
            .thenCompose(hasMore ->
                hasMore ? complete(key, ifForgotten) : CompletableFuture.completedFuture(null));
    }
}

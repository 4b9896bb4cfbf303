// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.services.json.PlainJson;

/**
 * Sends the calls that have a second form, for versions with the {@link ReleasedMapping}. A client cannot know which
 * version is active, so it sends the form that has last been accepted. Each mapping refuses the other's form without
 * running the method, and then this sends the other.
 */
final class ReleasedCalls
{
    /** Precedes the last brace of the released form. The released mapping ignores it as whitespace. */
    static final String MARK = "\t\r\t";
    static final String OVERTAKEN = "a version with a new encoding was activated while the call was sent: retry it";

    /** A key may have been used with the other form. */
    private static final Set<String> REFUSALS = Set.of(Refusal.INACTIVE, Refusal.MALFORMED, Refusal.KEY_REUSED);

    private final OrderedLog log;
    private final CallCodec<?> codec;
    private final AtomicLong commands = new AtomicLong();
    /** Null until a form has been accepted. */
    private volatile Boolean isReleased;

    ReleasedCalls(final OrderedLog log, final CallCodec<?> codec)
    {
        this.log = log;
        this.codec = codec;
    }

    static byte[] marked(final byte[] request)
    {
        return ByteBuffer.allocate(request.length + MARK.length()).put(request, 0, request.length - 1)
            .put((MARK + "}").getBytes(StandardCharsets.US_ASCII)).array();
    }

    /**
     * A command that is sent again must not overtake its caller's later ones. So the first call waits here for its
     * response, and a later one fails instead, if it has followers.
     *
     * @param wait how long the first call waits; null if the caller waits for each call anyway.
     */
    <R> CompletableFuture<Result<R>> send(
        final CallCodec.Encoded call, final Consistency consistency, final Duration wait)
    {
        final boolean isCommand = call.method().isCommand;
        final long number = isCommand && codec.hasReleasedForms() ? commands.incrementAndGet() : 0;
        if (call.released() == null)
        {
            return codec.send(log, call, consistency);
        }
        final Boolean known = isReleased;
        final AtomicBoolean isAwaited = new AtomicBoolean(!isCommand || wait == null || known == null);
        final boolean startsReleased = Boolean.TRUE.equals(known) || call.request() == null;
        // A callback or a wait on the caller's future would count as the caller's having seen its failure.
        final CompletableFuture<Void> answered = new CompletableFuture<>();
        final CompletableFuture<Result<R>> result = sendForm(call, consistency, startsReleased, (first, failure) ->
        {
            final CompletableFuture<Result<R>> rest = failure != null ? CompletableFuture.failedFuture(failure) :
                CompletableFuture.completedFuture(first).thenCompose(response -> resendIfRefused(
                call, consistency, startsReleased, response, () -> isAwaited.get() || commands.get() == number))
                .thenCompose(response -> codec.complete(call, response, null));
            final CompletableFuture<?> unused = rest.handle((value, ex) -> answered.complete(null));
            return rest;
        });
        if (isCommand && wait != null && known == null && !result.isDone())
        {
            await(answered, wait);
            isAwaited.set(false);
        }
        return result;
    }

    private static void await(final CompletableFuture<?> response, final Duration wait)
    {
        try
        {
            response.get(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            // The caller's future gets the outcome.
        }
    }

    private CompletableFuture<byte[]> resendIfRefused(
        final CallCodec.Encoded call,
        final Consistency consistency,
        final boolean wasReleased,
        final byte[] first,
        final BooleanSupplier mayResend)
    {
        if (call.request() == null && isOvertaken(first))
        {
            throw call.failure();
        }
        final boolean isRefused = wasReleased ? isOvertaken(first) : isRefusal(first);
        if (!isRefused || call.request() == null || !mayResend.getAsBoolean())
        {
            return CompletableFuture.completedFuture(first);
        }
        return sendForm(call, consistency, !wasReleased, (second, failure) -> failure != null ?
            CompletableFuture.failedFuture(failure) :
            CompletableFuture.completedFuture(isOvertaken(second) ? first : second));
    }

    private <T> CompletableFuture<T> sendForm(
        final CallCodec.Encoded call,
        final Consistency consistency,
        final boolean released,
        final BiFunction<byte[], Throwable, CompletableFuture<T>> then)
    {
        final byte[] request = released ? call.released() : call.request();
        final BiFunction<byte[], Throwable, CompletableFuture<T>> next = (response, failure) ->
        {
            if (failure == null && (isOvertaken(response) || !isRefusal(response)))
            {
                isReleased = released && !isOvertaken(response);
            }
            return then.apply(response, failure);
        };
        try
        {
            return call.method().isCommand ? log.submit(request, next) : log.query(request, consistency, next);
        }
        catch (final InterruptedException ex)
        {
            throw Waits.notSent(ex);
        }
    }

    private static boolean isRefusal(final byte[] response)
    {
        final String code = errorOf(new PlainJson(response, response.length));
        return code != null && REFUSALS.contains(code);
    }

    private static boolean isOvertaken(final byte[] response)
    {
        final PlainJson in = new PlainJson(response, response.length);
        return Refusal.INACTIVE.equals(errorOf(in)) && in.skip(",\"message\":") && OVERTAKEN.equals(in.readString());
    }

    private static String errorOf(final PlainJson in)
    {
        return in.skip("{\"sequence\":") && in.readLong() != null && in.skip(",\"error\":") ? in.readString() : null;
    }
}

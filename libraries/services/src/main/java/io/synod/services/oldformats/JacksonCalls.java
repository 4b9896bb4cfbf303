// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.services.contract.EncodedCall;
import io.synod.services.contract.Refusal;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.json.PlainJson;

/**
 * Sends the calls that may have a second form, for versions with the {@link JacksonMapping}. A client cannot know which
 * version is active, so it sends the form that has last been accepted. Each mapping refuses the other's form without
 * running the method, and then this sends the other.
 */
public final class JacksonCalls
{
    /** A key may have been used with the other form. */
    private static final Set<String> REFUSALS = Set.of(Refusal.INACTIVE, Refusal.MALFORMED, Refusal.KEY_REUSED);

    private enum Form
    {
        SHAPES, JACKSON
    }

    private final OrderedLog log;
    private final boolean hasTwoForms;
    private final AtomicLong commands = new AtomicLong();
    /** Null until a form has been accepted. */
    private volatile Form accepted;

    public JacksonCalls(final OrderedLog log, final ServiceInterface service)
    {
        this.log = log;
        hasTwoForms = service.mapping.codecs.differsFromJackson();
    }

    /**
     * A command that is sent again must not overtake its caller's later ones. So the first call waits here for its
     * response, and a later one fails instead, if it has followers.
     *
     * @param wait how long the first call waits; null if the caller waits for each call anyway.
     */
    public <R> CompletableFuture<R> send(
        final EncodedCall call,
        final Consistency consistency,
        final Duration wait,
        final EncodedCall.Completion<R> completion)
    {
        final boolean isCommand = call.method().isCommand;
        final long number = isCommand && hasTwoForms ? commands.incrementAndGet() : 0;
        if (call.jacksonForm() == null)
        {
            return call.send(log, call.request(), consistency, completion);
        }
        final Form known = accepted;
        final AtomicBoolean isAwaited = new AtomicBoolean(!isCommand || wait == null || known == null);
        final Form form = known == Form.JACKSON || call.request() == null ? Form.JACKSON : Form.SHAPES;
        // A callback or a wait on the caller's future would count as the caller's having seen its failure.
        final CompletableFuture<Void> answered = new CompletableFuture<>();
        final CompletableFuture<R> result = sendForm(call, consistency, form, (first, failure) ->
        {
            final CompletableFuture<R> rest = failure != null ? CompletableFuture.failedFuture(failure) :
                CompletableFuture.completedFuture(first).thenCompose(response -> resendIfRefused(
                call, consistency, form, response, () -> isAwaited.get() || commands.get() == number))
                .thenCompose(response -> completion.apply(response, null));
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
        final EncodedCall call,
        final Consistency consistency,
        final Form sent,
        final byte[] first,
        final BooleanSupplier mayResend)
    {
        if (call.request() == null && FormatMarks.isJacksonFormRefused(first))
        {
            throw call.failure();
        }
        final boolean isRefused = sent == Form.JACKSON ? FormatMarks.isJacksonFormRefused(first) : isRefusal(first);
        if (!isRefused || call.request() == null || !mayResend.getAsBoolean())
        {
            return CompletableFuture.completedFuture(first);
        }
        final Form other = sent == Form.JACKSON ? Form.SHAPES : Form.JACKSON;
        return sendForm(call, consistency, other, (second, failure) -> failure != null ?
            CompletableFuture.failedFuture(failure) :
            CompletableFuture.completedFuture(FormatMarks.isJacksonFormRefused(second) ? first : second));
    }

    private <T> CompletableFuture<T> sendForm(
        final EncodedCall call, final Consistency consistency, final Form form, final EncodedCall.Completion<T> then)
    {
        final byte[] request = form == Form.JACKSON ? call.jacksonForm() : call.request();
        return call.send(log, request, consistency, (response, failure) ->
        {
            if (failure == null && FormatMarks.isJacksonFormRefused(response))
            {
                accepted = Form.SHAPES;
            }
            else if (failure == null && !isRefusal(response))
            {
                accepted = form;
            }
            return then.apply(response, failure);
        });
    }

    private static boolean isRefusal(final byte[] response)
    {
        final String code = FormatMarks.errorOf(new PlainJson(response, response.length));
        return code != null && REFUSALS.contains(code);
    }
}

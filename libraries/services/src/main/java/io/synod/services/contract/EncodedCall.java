// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * A call that a client has encoded.
 *
 * @param request     null if the call has only the other form; {@code failure} says why.
 * @param jacksonForm the call for a version without shapes; null if that is the same, or if there is none.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record EncodedCall(
    ServiceMethod method, boolean hasResult, byte[] request, byte[] jacksonForm, IllegalArgumentException failure)
{
    /** Completes a call. Either the response or the failure is null. */
    public interface Completion<T> extends BiFunction<byte[], Throwable, CompletableFuture<T>>
    {
    }

    public EncodedCall withoutResult()
    {
        return new EncodedCall(method, false, request, jacksonForm, failure);
    }

    public EncodedCall with(final IdempotencyKey key)
    {
        final UnaryOperator<byte[]> wrap = form -> form == null ? null : Envelope.wrap(Envelope.headOf(key), form);
        return new EncodedCall(method, hasResult, wrap.apply(request), wrap.apply(jacksonForm), failure);
    }

    public byte[] requestOrThrow()
    {
        if (request == null)
        {
            throw failure;
        }
        return request;
    }

    /** Sends one of the two forms. The consistency applies to a query. */
    public <T> CompletableFuture<T> send(
        final OrderedLog log, final byte[] form, final Consistency consistency, final Completion<T> completion)
    {
        try
        {
            return method.isCommand ? log.submit(form, completion) : log.query(form, consistency, completion);
        }
        catch (final InterruptedException ex)
        {
            throw notSent(ex);
        }
    }

    /** Returns the exception for a request that was not sent, and restores the interrupt status. */
    public static SynodException notSent(final InterruptedException cause)
    {
        Thread.currentThread().interrupt();
        return new SynodException(Reason.INTERRUPTED, "interrupted before the request was sent", cause);
    }
}

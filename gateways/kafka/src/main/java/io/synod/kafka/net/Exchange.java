// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Futures;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.protocol.Session;

/** One request of a connection, from parsing to its serialized response. */
final class Exchange
{
    private final Apis.Api api;
    private final int correlationId;
    private final int requestLength;
    private short version;
    private CompletableFuture<? extends ApiMessage> response;

    /** Reads the header. Throws {@link InvalidRequestException} if the request or its version is not served. */
    Exchange(final Apis apis, final ByteBuffer frame)
    {
        api = apis.find(frame.getShort(0));
        version = frame.getShort(Short.BYTES);
        correlationId = frame.getInt(2 * Short.BYTES);
        requestLength = frame.remaining();
        if (api == null || (!api.serves(version) && api.key() != ApiKeys.API_VERSIONS))
        {
            throw new InvalidRequestException(
                "version " + version + " of request " + (api == null ? frame.getShort(0) : api.key().name) +
                " is not supported");
        }
    }

    /** Produce requests overlap, so that they share fsyncs. Any other request has the connection to itself. */
    boolean mayOverlap()
    {
        return api.key() == ApiKeys.PRODUCE;
    }

    int requestLength()
    {
        return requestLength;
    }

    /**
     * Parses the request and calls its handler. Throws a runtime exception if the request is malformed.
     *
     * @return a future that fails only if the client cannot be told of the failure.
     */
    CompletableFuture<?> start(final ByteBuffer frame, final Session session)
    {
        if (!api.serves(version))
        {
            version = 0;
            response = CompletableFuture.completedFuture(ApiVersions.unsupported(api));
            return response;
        }
        final String clientId = Objects.requireNonNullElse(RequestHeader.parse(frame).clientId(), "");
        final AbstractRequest request =
            AbstractRequest.parseRequest(api.key(), version, new ByteBufferAccessor(frame)).request;
        response = Futures.attempt(() -> api.handler().handle(new Request<>(request.data(), version, clientId, session))
            .thenApply(ApiMessage.class::cast)).exceptionally(failure -> errorResponse(request, failure));
        return response;
    }

    private static ApiMessage errorResponse(final AbstractRequest request, final Throwable failure)
    {
        final AbstractResponse error =
            request.getErrorResponse(KafkaErrors.of(failure).exception(KafkaErrors.messageOf(failure)));
        if (error == null)
        {
            // A producer with acks=0 notices only that its connection is closed, and then looks the leaders up again.
            throw new CompletionException(failure);
        }
        return error.data();
    }

    boolean isDone()
    {
        return response.isDone();
    }

    /** Returns the response with its length and header; null if the request has none. */
    ByteBuf serialize()
    {
        final ApiMessage body = response.join();
        if (body == null)
        {
            return null;
        }
        final ByteBuffer bytes = RequestUtils.serialize(new ResponseHeaderData().setCorrelationId(correlationId),
            api.key().responseHeaderVersion(version), body, version);
        return Unpooled.wrappedBuffer(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.remaining()), bytes);
    }
}

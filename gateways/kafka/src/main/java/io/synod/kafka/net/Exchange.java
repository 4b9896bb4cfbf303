// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Disconnect;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.protocol.Session;
import io.synod.kafka.protocol.Traffic;
import io.synod.support.Causes;
import io.synod.support.Futures;

/** One request of a connection, from parsing to its serialized response. */
final class Exchange
{
    private static final Set<ApiKeys> BEFORE_AUTHENTICATION =
        Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);
    /** The costly requests that change nothing, and so are not run for a client that has gone. */
    private static final Set<ApiKeys> READS = Set.of(ApiKeys.METADATA, ApiKeys.FETCH, ApiKeys.LIST_OFFSETS,
        ApiKeys.OFFSET_FETCH, ApiKeys.FIND_COORDINATOR, ApiKeys.LIST_GROUPS, ApiKeys.DESCRIBE_GROUPS,
        ApiKeys.DESCRIBE_CONFIGS, ApiKeys.DESCRIBE_LOG_DIRS);

    private final Apis.Api api;
    private final boolean isBareToken;
    private final Traffic traffic;
    private final int correlationId;
    private final int requestLength;
    private short version;
    private boolean wantsAcks;
    private CompletableFuture<? extends ApiMessage> response;

    /**
     * Reads the header. Throws {@link InvalidRequestException} if the request or its version is not served.
     *
     * @param isBareToken whether the frame has no header, but only the token of a SaslAuthenticate request.
     */
    Exchange(final Apis apis, final ByteBuffer frame, final boolean isBareToken, final Traffic traffic)
    {
        this.isBareToken = isBareToken;
        this.traffic = traffic;
        api = apis.find(isBareToken ? ApiKeys.SASL_AUTHENTICATE.id : frame.getShort(0));
        version = isBareToken ? 0 : frame.getShort(Short.BYTES);
        correlationId = frame.getInt(2 * Short.BYTES);
        requestLength = frame.remaining();
        if (api == null || (!api.serves(version) && api.key() != ApiKeys.API_VERSIONS))
        {
            throw new InvalidRequestException(
                "version " + version + " of request " + (api == null ? frame.getShort(0) : api.key().name) +
                " is not supported");
        }
    }

    /** Whether this request may overlap others on its connection. Only Produce requests may, to share fsyncs. */
    boolean mayOverlap()
    {
        return api.key() == ApiKeys.PRODUCE;
    }

    ApiKeys key()
    {
        return api.key();
    }

    /** Whether this is a Produce request that has started, and expects a response. */
    boolean wantsAcks()
    {
        return wantsAcks;
    }

    int requestLength()
    {
        return requestLength;
    }

    /**
     * Parses the request and calls its handler. Throws a runtime exception if the request is malformed.
     *
     * @return a future that fails only if the client cannot be sent an error response.
     */
    CompletableFuture<?> start(final ByteBuffer frame, final Session session)
    {
        if (!session.isAdmitted() && !BEFORE_AUTHENTICATION.contains(api.key()))
        {
            throw new InvalidRequestException("it has sent " + api.key().name + " without authenticating: give it " +
                "the properties that 'synod keys sasl' prints");
        }
        traffic.onRequest(api.key(), requestLength);
        if (session.closed().isDone() && READS.contains(api.key()))
        {
            response = CompletableFuture.completedFuture(null);
            return response;
        }
        if (isBareToken)
        {
            final byte[] token = new byte[requestLength];
            frame.get(token);
            // A client that sends bare tokens gets no error response. On failure, its connection is closed.
            response = api.handler().handle(
                new Request<>(new SaslAuthenticateRequestData().setAuthBytes(token), version, "", session));
            return response;
        }
        if (!api.serves(version))
        {
            version = 0;
            response = CompletableFuture.completedFuture(ApiVersions.unsupported(api));
            return response;
        }
        final String clientId = Objects.requireNonNullElse(RequestHeader.parse(frame).clientId(), "");
        ListLimits.check(api.key(), version, frame);
        final AbstractRequest request =
            AbstractRequest.parseRequest(api.key(), version, new ByteBufferAccessor(frame)).request;
        wantsAcks = request instanceof ProduceRequest produce && produce.acks() != 0;
        response = Futures.attempt(() -> api.handler().handle(new Request<>(request.data(), version, clientId, session))
            .thenApply(ApiMessage.class::cast)).exceptionally(failure -> errorResponse(request, failure));
        return response;
    }

    private static ApiMessage errorResponse(final AbstractRequest request, final Throwable failure)
    {
        if (Causes.unwrapAll(failure) instanceof Disconnect)
        {
            throw new CompletionException(failure);
        }
        if (request instanceof MetadataRequest metadata && metadata.isAllTopics())
        {
            // The client would mistake an error response for "no topics". Close the connection, so that it retries.
            throw new CompletionException(failure);
        }
        if (request instanceof ProduceRequest produce)
        {
            // Kafka's library cannot build an error response if a partition's records are null.
            produce.data().topicData().forEach(
                topic -> topic.partitionData().stream().filter(partition -> partition.records() == null)
                .forEach(partition -> partition.setRecords(MemoryRecords.EMPTY)));
        }
        final AbstractResponse error =
            request.getErrorResponse(KafkaErrors.of(failure).exception(KafkaErrors.messageOf(failure)));
        if (error == null)
        {
            // A producer with acks=0 gets no response. End its connection, which makes it look the leaders up again.
            throw new CompletionException(failure);
        }
        return error.data();
    }

    boolean isDone()
    {
        return response.isDone();
    }

    /** Returns the response with its length and header; null if no response is to be sent. */
    ByteBuf serialize(final ByteBufAllocator allocator)
    {
        final ApiMessage body = response.join();
        if (body == null)
        {
            return null;
        }
        if (isBareToken)
        {
            final byte[] token = ((SaslAuthenticateResponseData)body).authBytes();
            traffic.onResponse(api.key(), token.length);
            return Unpooled.buffer(Integer.BYTES + token.length).writeInt(token.length).writeBytes(token);
        }
        final ByteBuf bytes = ResponseWriter.write(allocator, correlationId, body, version);
        try
        {
            traffic.onResponse(api.key(), bytes.readableBytes() - Integer.BYTES);
            ResponseCounts.add(traffic, api.key(), version, body, bytes);
            return bytes.retain();
        }
        finally
        {
            bytes.release();
        }
    }

    /** Frees the memory of the response. Call this once, when the request is done, and after any serialization. */
    void release()
    {
        if (!response.isCompletedExceptionally())
        {
            ResponseWriter.release(response.join());
        }
    }
}

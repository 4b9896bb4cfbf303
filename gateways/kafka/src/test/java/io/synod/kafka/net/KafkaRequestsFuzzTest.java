// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.logging.Logger;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.protocol.Traffic;
import io.synod.support.BackgroundLog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes the bytes that a Kafka client sends, from the frame reader to the handlers and back. The handlers must get
 * what Kafka's parser reads, and then fail, so that the gateway builds the response from the request. Kafka's client
 * must be able to read the responses, a bad frame must close the connection, and all memory must be released.
 */
class KafkaRequestsFuzzTest extends FuzzTarget
{
    private static final Logger LOGGER = Logger.getLogger("io.synod");
    private static final int UNAUTHENTICATED_LENGTH = 16 << 10;
    private static final Set<ApiKeys> UNAUTHENTICATED =
        Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    /** A request, to which the target adds its length. */
    private static final int FRAMED = 0;
    /** Any bytes, which arrive in one read. */
    private static final int RAW = 1;
    /** Like {@link #FRAMED}. In the first message, it also means that the client has not authenticated. */
    private static final int STRANGER = 2;
    /**
     * The index of a valid request, and pairs of a position and a new byte. Most requests reach the same code in the
     * gateway, so the fuzzer would keep and mutate only a few of them as seeds.
     */
    private static final int EDITED = 3;
    private static final int TAGS = 4;

    private final Apis apis = new Apis();
    private final List<byte[]> requests = new ArrayList<>();
    private final List<ApiMessage> handled = new ArrayList<>();
    private int incompleteLength;

    /** The requests that Kafka's parser finds in a stream. The body is null for a too new version of ApiVersions. */
    private record Sent(int correlationId, AbstractRequest body)
    {
        /** The gateway reports a failure of these requests by closing the connection. */
        boolean hasNoErrorResponse()
        {
            return body instanceof MetadataRequest metadata && metadata.isAllTopics() ||
                body instanceof ProduceRequest produce && produce.acks() == 0;
        }
    }

    /** Serves all versions of the requests in {@code rights.txt}, which another test compares with a real gateway. */
    KafkaRequestsFuzzTest() throws IOException
    {
        final List<String> words = List.of(Files.readString(Path.of("src/test/resources/rights.txt")).split("\\W+"));
        ApiVersions.addTo(apis);
        for (final ApiKeys key : ApiKeys.values())
        {
            if (words.contains(key.name) && key != ApiKeys.API_VERSIONS)
            {
                apis.add(key, key.oldestVersion(), key.latestVersion(), ApiMessage.class, this::failLater);
            }
        }
        for (final Apis.Api api : apis.all())
        {
            for (short version = api.minVersion(); version <= api.maxVersion(); version++)
            {
                requests.add(RequestSeeds.of(api.key(), version));
            }
        }
    }

    private CompletableFuture<ApiMessage> failLater(final Request<ApiMessage> request)
    {
        final CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        handled.add(request.data());
        request.session().executor().execute(() -> response.completeExceptionally(new TimeoutException("no leader")));
        return response;
    }

    @Override
    protected List<byte[]> seeds()
    {
        final List<byte[]> seeds = new ArrayList<>();
        requests.forEach(request -> seeds.add(Messages.tagged(FRAMED, request)));
        seeds.add(Messages.tagged(STRANGER, RequestSeeds.of(ApiKeys.SASL_HANDSHAKE, (short)1)));
        seeds.add(new byte[]{EDITED, 0, 0, 4, 1, 5, 1, 6, 1});
        final byte[] produce = RequestSeeds.of(ApiKeys.PRODUCE, (short)9);
        final byte[] frame = framed(RequestSeeds.of(ApiKeys.HEARTBEAT, (short)4));
        seeds.add(Messages.join(List.of(
            Messages.tagged(FRAMED, produce), Messages.tagged(FRAMED, produce),
            Messages.tagged(RAW, Arrays.copyOf(frame, 3)), Messages.tagged(RAW, Arrays.copyOfRange(frame, 3, 20)),
            Messages.tagged(RAW, Arrays.copyOfRange(frame, 20, frame.length)))));
        return seeds;
    }

    private byte[] bytesOf(final byte[] tagged)
    {
        final byte[] message = Messages.untagged(tagged);
        return switch (Messages.tagOf(tagged, TAGS))
        {
            case RAW -> message;
            case EDITED -> framed(edited(ByteBuffer.wrap(message)));
            default -> framed(message);
        };
    }

    private byte[] edited(final ByteBuffer edits)
    {
        final int index = edits.remaining() < Character.BYTES ? 0 : edits.getChar();
        final byte[] request = requests.get(index % requests.size()).clone();
        while (edits.remaining() >= 2)
        {
            final int position = Byte.toUnsignedInt(edits.get());
            request[position % request.length] = edits.get();
        }
        return request;
    }

    private static byte[] framed(final byte[] request)
    {
        return ByteBuffer.allocate(Integer.BYTES + request.length).putInt(request.length).put(request).array();
    }

    /** The gateway allocates a legal length as soon as a request announces it, and charges it to a budget. */
    @Override
    protected long maxAllocatedBytes()
    {
        return super.maxAllocatedBytes() + incompleteLength;
    }

    @Override
    protected boolean accepts(final byte[] input)
    {
        final boolean isAdmitted = Messages.tagOf(input, TAGS) != STRANGER;
        final List<byte[]> reads = Messages.split(input).stream().map(this::bytesOf).toList();
        final ByteArrayOutputStream stream = new ByteArrayOutputStream();
        reads.forEach(stream::writeBytes);
        final List<Sent> sent = new ArrayList<>();
        final boolean isValid = parse(ByteBuffer.wrap(stream.toByteArray()), isAdmitted, sent) &&
            sent.stream().noneMatch(Sent::hasNoErrorResponse);

        final List<String> logged = new CopyOnWriteArrayList<>();
        final List<ByteBuffer> responses = new ArrayList<>();
        handled.clear();
        LOGGER.setFilter(record -> !logged.add(record.getMessage()));
        try
        {
            assertEquals(isValid, serve(reads, isAdmitted, responses), () -> "whether it stays open: " + logged);
        }
        finally
        {
            BackgroundLog.flush();
            LOGGER.setFilter(null);
        }

        final List<ApiMessage> expected = sent.stream().map(Sent::body).filter(Objects::nonNull)
            .filter(body -> body.apiKey() != ApiKeys.API_VERSIONS).map(AbstractRequest::data).toList();
        // An error response replaces null records in the request.
        expected.stream().filter(ProduceRequestData.class::isInstance)
            .flatMap(data -> ((ProduceRequestData)data).topicData().stream())
            .flatMap(topic -> topic.partitionData().stream()).filter(partition -> partition.records() == null)
            .forEach(partition -> partition.setRecords(MemoryRecords.EMPTY));
        assertEquals(isValid ? expected : expected.stream().limit(handled.size()).toList(), handled);
        assertTrue(isValid ? responses.size() == sent.size() : responses.size() <= sent.size());
        for (int index = 0; index < responses.size(); index++)
        {
            check(sent.get(index), responses.get(index));
        }
        return isValid && !sent.isEmpty();
    }

    /** Collects the requests before the first bad one, and returns false if there is a bad one. */
    private boolean parse(final ByteBuffer stream, final boolean isAdmitted, final List<Sent> sent)
    {
        incompleteLength = 0;
        while (stream.remaining() >= Integer.BYTES + Short.BYTES)
        {
            final int length = stream.getInt();
            final Apis.Api api = apis.find(stream.getShort(stream.position()));
            final int limit = api != null && api.key() == ApiKeys.PRODUCE ?
                FrameReader.MAX_PRODUCE_LENGTH : FrameReader.MAX_OTHER_LENGTH;
            if (length < Long.BYTES || length > (isAdmitted ? limit : UNAUTHENTICATED_LENGTH))
            {
                return false;
            }
            if (length > stream.remaining())
            {
                incompleteLength = length;
                return true;
            }
            final boolean isAllowed = api != null && (isAdmitted || UNAUTHENTICATED.contains(api.key()));
            final Sent request = isAllowed ? parse(api, stream.slice(stream.position(), length)) : null;
            if (request == null)
            {
                return false;
            }
            sent.add(request);
            stream.position(stream.position() + length);
        }
        return true;
    }

    private static Sent parse(final Apis.Api api, final ByteBuffer frame)
    {
        if (!api.serves(frame.getShort(Short.BYTES)))
        {
            return api.key() == ApiKeys.API_VERSIONS ? new Sent(frame.getInt(Integer.BYTES), null) : null;
        }
        try
        {
            final RequestHeader header = RequestHeader.parse(frame);
            return new Sent(header.correlationId(),
                AbstractRequest.parseRequest(api.key(), header.apiVersion(), new ByteBufferAccessor(frame)).request);
        }
        catch (final RuntimeException ex)
        {
            return null;
        }
    }

    /** Returns whether the connection has stayed open. */
    private boolean serve(final List<byte[]> reads, final boolean isAdmitted, final List<ByteBuffer> responses)
    {
        final EmbeddedChannel channel = new EmbeddedChannel()
        {
            @Override
            protected SocketAddress remoteAddress0()
            {
                return InetSocketAddress.createUnresolved("client", 1);
            }
        };
        final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
        final RequestMemory requestMemory = new RequestMemory();
        final MemoryBudget responseMemory = new MemoryBudget();
        final Connection connection =
            new Connection(channel, apis, requestMemory, responseMemory, Duration.ofHours(1), new Traffic());
        connection.session().access(isAdmitted ? Access.ALL : Access.NONE);
        channel.config().setAllocator(allocator);
        channel.pipeline().addLast(connection);

        for (int index = 0; index < reads.size() && channel.isOpen(); index++)
        {
            channel.writeInbound(Unpooled.wrappedBuffer(reads.get(index)));
            do
            {
                channel.runPendingTasks();
            }
            while (channel.hasPendingTasks());
        }
        for (ByteBuf bytes = channel.readOutbound(); bytes != null; bytes = channel.readOutbound())
        {
            responses.add(ByteBuffer.wrap(ByteBufUtil.getBytes(bytes)));
            bytes.release();
        }
        final boolean isOpen = channel.isOpen();
        channel.finishAndReleaseAll();

        assertEquals(0, requestMemory.budgetFor(0).load());
        assertEquals(0, requestMemory.budgetFor(Integer.MAX_VALUE).load());
        assertEquals(0, responseMemory.load());
        assertEquals(0, allocator.metric().usedDirectMemory());
        return isOpen;
    }

    private static void check(final Sent request, final ByteBuffer response)
    {
        final ApiKeys key = request.body == null ? ApiKeys.API_VERSIONS : request.body.apiKey();
        final short version = request.body == null ? 0 : request.body.version();
        final int length = response.getInt();

        assertEquals(length, response.remaining());
        // This also compares the correlation ids.
        AbstractResponse.parseResponse(response, new RequestHeader(key, version, "", request.correlationId));
        assertFalse(response.hasRemaining());
    }
}

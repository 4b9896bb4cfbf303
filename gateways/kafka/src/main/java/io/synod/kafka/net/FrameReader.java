// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.nio.ByteBuffer;
import java.util.concurrent.Executor;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;

import io.synod.kafka.protocol.MemoryBudget;

/** Splits a connection's bytes into requests. It reserves a request's memory before it accepts the body. */
final class FrameReader
{
    /** Kafka's limit of 100 MiB, which some clients fill by default, or a quarter of the heap if that is less. */
    static final int MAX_PRODUCE_LENGTH =
        (int)Math.max(RequestMemory.MAX_ORDINARY_LENGTH, Math.min(100 << 20, Runtime.getRuntime().maxMemory() / 4));
    /** The limit for requests other than Produce. It is lower, because they take many times their size once parsed. */
    static final int MAX_OTHER_LENGTH = 2 << 20;
    /**
     * On an idle connection, a request up to this length is accepted even if the memory budget is used up. Large
     * requests therefore cannot starve heartbeats.
     */
    private static final int SMALL_LENGTH = 16 << 10;
    private static final int MIN_LENGTH = 2 * Short.BYTES + Integer.BYTES;

    private final ByteBuf input = Unpooled.buffer(0);
    private final RequestMemory memory;
    private final Executor executor;
    private final Runnable onMemory;
    private ByteBuffer frame;
    private boolean awaitsMemory;
    /** The budget that has just given this connection its turn; null at other times. */
    private MemoryBudget turn;

    /** {@code onMemory} runs on the executor when a request has waited for memory, and must call {@link #peek}. */
    FrameReader(final RequestMemory memory, final Executor executor, final Runnable onMemory)
    {
        this.memory = memory;
        this.executor = executor;
        this.onMemory = onMemory;
    }

    void add(final ByteBuf bytes)
    {
        if (frame != null && !input.isReadable())
        {
            fillFrom(bytes);
        }
        input.discardSomeReadBytes().writeBytes(bytes);
    }

    /**
     * Returns the next request without removing it, or null if it is incomplete.
     *
     * @param isIdle     whether the connection has no request in flight.
     * @param isAdmitted whether the client has authenticated. Until then it may send only small requests, so that it
     *     cannot use up the shared memory budget.
     * @throws InvalidRequestException if the request announces an illegal length.
     */
    ByteBuffer peek(final boolean isIdle, final boolean isAdmitted)
    {
        if (frame == null && !begin(isIdle, isAdmitted))
        {
            return null;
        }
        fillFrom(input);
        return frame.hasRemaining() ? null : frame.duplicate().flip();
    }

    private boolean begin(final boolean isIdle, final boolean isAdmitted)
    {
        if (input.readableBytes() < Integer.BYTES + Short.BYTES)
        {
            return false;
        }
        final int length = input.getInt(input.readerIndex());
        final int limit = !isAdmitted ? SMALL_LENGTH : isBeforeProduce() ? MAX_PRODUCE_LENGTH : MAX_OTHER_LENGTH;
        if (length < MIN_LENGTH || length > limit)
        {
            throw new InvalidRequestException("a request has " + length + " bytes, and the limit is " + limit +
                ". Check that the client speaks Kafka's protocol, and agrees with the gateway on TLS and SASL");
        }
        final MemoryBudget budget = memory.budgetFor(length);
        if (turn != budget && !(isIdle && length <= SMALL_LENGTH) && !budget.isAvailable())
        {
            if (!awaitsMemory)
            {
                awaitsMemory = true;
                budget.await(executor, () -> onTurn(budget));
            }
            return false;
        }
        frame = ByteBuffer.allocate(length);
        budget.take(length);
        turn = null;
        input.skipBytes(Integer.BYTES);
        return true;
    }

    private void onTurn(final MemoryBudget budget)
    {
        awaitsMemory = false;
        turn = budget;
        onMemory.run();
        turn = null;
    }

    private void fillFrom(final ByteBuf bytes)
    {
        final int length = Math.min(frame.remaining(), bytes.readableBytes());
        bytes.readBytes(frame.array(), frame.position(), length);
        frame.position(frame.position() + length);
    }

    /** Whether the next request is a Produce request, and has no memory yet. */
    boolean isBeforeProduce()
    {
        return frame == null && input.readableBytes() >= Integer.BYTES + Short.BYTES &&
            input.getShort(input.readerIndex() + Integer.BYTES) == ApiKeys.PRODUCE.id;
    }

    /** Whether the beginning of a Produce request has been read, and that request has not been removed yet. */
    boolean hasProduce()
    {
        if (frame != null && frame.getShort(0) == ApiKeys.PRODUCE.id)
        {
            return true;
        }
        long index = (long)input.readerIndex() + (frame == null ? 0 : frame.remaining());
        while (index + Integer.BYTES + Short.BYTES <= input.writerIndex())
        {
            if (input.getShort((int)index + Integer.BYTES) == ApiKeys.PRODUCE.id)
            {
                return true;
            }
            index += Integer.BYTES + input.getUnsignedInt((int)index);
        }
        return false;
    }

    /** Removes the request that {@link #peek} returned. The caller releases its memory. */
    void remove()
    {
        frame = null;
        if (!input.isReadable() && input.capacity() > SMALL_LENGTH)
        {
            input.clear().capacity(SMALL_LENGTH);
        }
    }

    /** Whether a request waits for memory. */
    boolean awaitsMemory()
    {
        return awaitsMemory;
    }

    /** How many times the usual time the client may take for the current request: more than 1 if it is huge. */
    int timeFactor()
    {
        return frame == null ? 1 : 1 + frame.position() / RequestMemory.MAX_ORDINARY_LENGTH;
    }

    /** Whether the client has begun a request, and the gateway waits for the rest. */
    boolean awaitsClient()
    {
        return frame == null ?
            input.isReadable() && input.readableBytes() < Integer.BYTES + Short.BYTES : frame.hasRemaining();
    }

    /** Whether more bytes should be read from the socket. */
    boolean canAcceptMore()
    {
        return input.readableBytes() < SMALL_LENGTH;
    }

    /** Drops the current request and all buffered input. */
    void discard()
    {
        if (frame != null)
        {
            memory.release(frame.capacity());
            frame = null;
        }
        input.clear();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.kafka.common.errors.InvalidRequestException;

import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.Session;
import io.synod.kafka.protocol.Traffic;
import io.synod.support.BackgroundLog;

/**
 * Runs the requests of one client, and sends the responses in the same order. It stops reading while earlier requests
 * are waiting, and closes the connection if the client stalls. All methods run on the channel's event loop.
 */
final class Connection extends ChannelInboundHandlerAdapter
{
    private static final int MAX_IN_FLIGHT = 16;
    /** A throttled connection checks this often whether the limits have changed. */
    private static final long MAX_THROTTLE_NS = TimeUnit.SECONDS.toNanos(1);
    /** Idle connections are closed after this long, as in Kafka. Kafka's clients close them a little earlier. */
    private static final long IDLE_NS = TimeUnit.MINUTES.toNanos(10);

    private final Channel channel;
    private final Session session;
    private final Apis apis;
    private final Traffic traffic;
    private final RequestMemory requestMemory;
    private final MemoryBudget responseMemory;
    private final long stallNs;
    private final FrameReader frames;
    private final Deque<Exchange> inFlight = new ArrayDeque<>();
    private final Future<?> watchdog;
    /** When the latest request started or, if one is only partly received, when the wait for its rest began. */
    private long readNs = System.nanoTime();
    /** When the gateway began to send the oldest unsent response. */
    private long writeNs;
    private int unsent;
    private boolean awaitsClient;
    private boolean awaitsThrottle;
    private boolean isAdvancing;
    private boolean hasFailed;

    Connection(
        final Channel channel, final Apis apis, final RequestMemory requestMemory, final MemoryBudget responseMemory,
        final Duration stallLimit, final Traffic traffic)
    {
        this.channel = channel;
        this.traffic = traffic;
        session = new Session((InetSocketAddress)channel.remoteAddress(), this::runAfterIo,
            reason -> channel.eventLoop().execute(() -> fail(Level.WARNING, reason)));
        this.apis = apis;
        this.requestMemory = requestMemory;
        this.responseMemory = responseMemory;
        stallNs = stallLimit.toNanos();
        frames = new FrameReader(requestMemory, channel.eventLoop(), this::advance);
        watchdog = channel.eventLoop()
            .scheduleWithFixedDelay(this::checkProgress, stallNs / 4, stallNs / 4, TimeUnit.NANOSECONDS);
    }

    /** Unlike an executed task, a scheduled one waits until the event loop has served its other sockets. */
    private void runAfterIo(final Runnable task)
    {
        final Future<?> unused = channel.eventLoop().schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    Session session()
    {
        return session;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        final ByteBuf bytes = (ByteBuf)message;
        try
        {
            if (!hasFailed)
            {
                frames.add(bytes);
            }
        }
        finally
        {
            bytes.release();
        }
        advance();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        advance();
    }

    /**
     * Still runs the requests already received, unless they only read. A producer with acks=0, or a consumer that
     * leaves its group, may close right after sending.
     */
    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        watchdog.cancel(false);
        session.closed().complete(null);
        advance();
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        if (cause instanceof IOException)
        {
            // A client that has closed its socket answers a late response with a reset. Its requests still count.
            final Future<?> unused = channel.close();
        }
        else
        {
            fail(Level.WARNING, cause.toString());
        }
    }

    private void advance()
    {
        if (isAdvancing)
        {
            // A write to the channel has caused this reentrant call. The outer call's loop will see the new state.
            return;
        }
        isAdvancing = true;
        try
        {
            do
            {
                respond();
            }
            while (startNext());
            awaitInput();
        }
        catch (final RuntimeException | OutOfMemoryError ex)
        {
            fail(ex instanceof CompletionException ? Level.DEBUG : Level.WARNING,
                ex instanceof InvalidRequestException ? ex.getMessage() : ex.toString());
            respond();
        }
        finally
        {
            isAdvancing = false;
        }
    }

    private void respond()
    {
        boolean hasWritten = false;
        while (!inFlight.isEmpty() && inFlight.peek().isDone())
        {
            final Exchange exchange = inFlight.remove();
            requestMemory.release(exchange.requestLength());
            final ByteBuf response;
            try
            {
                response = hasFailed ? null : exchange.serialize(channel.alloc());
            }
            finally
            {
                exchange.release();
            }
            if (response != null)
            {
                write(response);
                hasWritten = true;
            }
        }
        if (hasWritten)
        {
            channel.flush();
        }
    }

    private void write(final ByteBuf response)
    {
        final int length = response.readableBytes();
        responseMemory.take(length);
        if (unsent++ == 0)
        {
            writeNs = System.nanoTime();
        }
        channel.write(response).addListener(sent ->
        {
            responseMemory.release(length);
            unsent--;
            writeNs = System.nanoTime();
        });
    }

    private boolean startNext()
    {
        final ByteBuffer frame = hasFailed || isThrottled() || exceedsItsShare() ?
            null : frames.peek(inFlight.isEmpty(), session.isAdmitted());
        if (frame == null || (channel.isActive() && !channel.isWritable()))
        {
            return false;
        }
        final Exchange exchange = new Exchange(apis, frame, session.sendsBareTokens(), traffic);
        if (!inFlight.isEmpty() &&
            !(exchange.mayOverlap() && inFlight.peek().mayOverlap() && inFlight.size() < MAX_IN_FLIGHT))
        {
            return false;
        }
        final CompletableFuture<?> done = exchange.start(frame, session);
        frames.remove();
        inFlight.add(exchange);
        readNs = System.nanoTime();
        if (!done.isDone())
        {
            final Future<?> unused = done.whenCompleteAsync((response, ex) -> advance(), channel.eventLoop());
        }
        return true;
    }

    /** Delays a Produce request before it takes memory, so that a throttled client does not delay others. */
    private boolean isThrottled()
    {
        final long delayNs = frames.isBeforeProduce() ? session.produceDelayNs() : 0;
        if (delayNs > 0 && !awaitsThrottle)
        {
            awaitsThrottle = true;
            final Future<?> unused = channel.eventLoop().schedule(() ->
            {
                awaitsThrottle = false;
                advance();
            }, Math.min(delayNs, MAX_THROTTLE_NS), TimeUnit.NANOSECONDS);
        }
        return delayNs > 0;
    }

    private boolean exceedsItsShare()
    {
        return frames.isBeforeProduce() && !inFlight.isEmpty() &&
            session.exceedsItsShare(inFlight.stream().mapToLong(Exchange::requestLength).sum());
    }

    private void awaitInput()
    {
        if (frames.awaitsClient() && !awaitsClient)
        {
            readNs = System.nanoTime();
        }
        awaitsClient = frames.awaitsClient();
        if (awaitsClient && !channel.isActive())
        {
            frames.discard();
        }
        channel.config().setAutoRead(frames.canAcceptMore());
    }

    private void checkProgress()
    {
        final long nowNs = System.nanoTime();
        if (awaitsClient && nowNs - readNs > stallNs * frames.timeFactor())
        {
            fail(Level.WARNING, "it has not finished its request in time");
        }
        else if (unsent > 0 && nowNs - writeNs > stallNs)
        {
            fail(Level.WARNING, "it has not read a response in time");
        }
        else if (inFlight.isEmpty() && !frames.awaitsMemory() && nowNs - readNs > IDLE_NS)
        {
            fail(Level.DEBUG, "it is idle");
        }
    }

    private void fail(final Level level, final String cause)
    {
        if (!hasFailed)
        {
            hasFailed = true;
            if (level == Level.WARNING)
            {
                traffic.onDrop();
            }
            frames.discard();
            BackgroundLog.log(level, "the Kafka gateway closes the connection from " +
                session.remote() + ": " + cause.replaceAll("\\p{Cntrl}", "?"), null);
            final Future<?> unused = channel.close();
        }
    }
}

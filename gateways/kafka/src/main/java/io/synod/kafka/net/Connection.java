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
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;

import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.Session;
import io.synod.kafka.protocol.Traffic;
import io.synod.support.BackgroundLog;

/**
 * Runs the requests of one client, and sends the responses in the same order. It stops reading while earlier requests
 * are waiting, and closes the connection if the client stalls. All methods run on the channel's event loop.
 * <p>
 * A producer with acks=0 never resends. So once responses cannot be sent, the connection still runs all requests up to
 * the end of its input, and it logs a warning whenever such records may be lost.
 */
final class Connection extends ChannelInboundHandlerAdapter
{
    /** The event that closes a connection because the gateway stops. */
    static final Object STOP = new Object();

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
    private final ResponseSender responses;
    private final long stallNs;
    private final FrameReader frames;
    private final Deque<Exchange> inFlight = new ArrayDeque<>();
    private final Future<?> watchdog;
    /** When the latest request started or, if one is only partly received, when the wait for its rest began. */
    private long readNs = System.nanoTime();
    /** When the gateway shut down its output to make the client reconnect; 0 if it has not. */
    private long hangUpNs;
    /** Whether the latest Produce request expected a response, so that the client notices what is lost. */
    private boolean wantsAcks;
    private boolean hasReportedLoss;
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
        stallNs = stallLimit.toNanos();
        responses = new ResponseSender(channel, responseMemory, stallNs / 2, this::mayLoseRecords);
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
                responses.onRead(bytes.readableBytes());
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
    public void userEventTriggered(final ChannelHandlerContext context, final Object event)
    {
        if (event == STOP)
        {
            fail(Level.DEBUG, "the gateway stops");
        }
        else if (event instanceof ChannelOutputShutdownEvent)
        {
            // A write has failed, or the gateway has hung up. The socket may still hold requests.
            session.closed().complete(null);
            advance();
        }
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
        boolean mayWait = true;
        while (!inFlight.isEmpty() && inFlight.peek().isDone())
        {
            final Exchange exchange = inFlight.remove();
            requestMemory.release(exchange.requestLength());
            final ByteBuf response = responseTo(exchange);
            if (response != null)
            {
                responses.add(response);
                hasWritten = true;
                mayWait &= exchange.key() == ApiKeys.METADATA;
            }
        }
        if (hasWritten && mayWait && !wantsAcks)
        {
            responses.flushWhenCaughtUp();
        }
        else if (hasWritten)
        {
            responses.flush();
        }
    }

    /** Returns null if no response is to be sent. */
    private ByteBuf responseTo(final Exchange exchange)
    {
        try
        {
            return hasFailed ? null : exchange.serialize(channel.alloc());
        }
        catch (final CompletionException ex)
        {
            if (exchange.key() == ApiKeys.PRODUCE)
            {
                traffic.onErrors(ApiKeys.PRODUCE, KafkaErrors.of(ex), 1);
                reportLoss("could not store records that " + session.remote() + " has sent with acks=0: " +
                    KafkaErrors.messageOf(ex));
            }
            else if (!session.isAdmitted() || !mayLoseRecords())
            {
                throw ex;
            }
            hangUp();
            return null;
        }
        finally
        {
            exchange.release();
        }
    }

    /** Whether a Produce request is unfinished, and the client may not be waiting for its response. */
    private boolean mayLoseRecords()
    {
        return !wantsAcks &&
            (frames.hasProduce() || inFlight.stream().anyMatch(exchange -> exchange.key() == ApiKeys.PRODUCE));
    }

    /** Makes the client reconnect and look the leaders up again. Unlike closing, this keeps what it has sent. */
    private void hangUp()
    {
        if (!session.closed().isDone())
        {
            hangUpNs = System.nanoTime();
            session.closed().complete(null);
            responses.flush();
            final Future<?> unused = channel instanceof DuplexChannel tcp ? tcp.shutdownOutput() : channel.close();
        }
    }

    /** Logs only the first loss, because all requests that follow it may fail too. */
    private void reportLoss(final String event)
    {
        if (!hasReportedLoss)
        {
            hasReportedLoss = true;
            log(Level.WARNING, event);
        }
    }

    private boolean startNext()
    {
        final ByteBuffer frame = hasFailed || isThrottled() || exceedsItsShare() ?
            null : frames.peek(inFlight.isEmpty(), session.isAdmitted());
        if (frame == null || (!session.closed().isDone() && !channel.isWritable()))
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
        if (exchange.key() == ApiKeys.PRODUCE)
        {
            wantsAcks = exchange.wantsAcks();
            responses.onProduce(wantsAcks);
        }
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
            if (!wantsAcks && frames.hasProduce())
            {
                reportLoss("has received only part of a Produce request, because the connection from " +
                    session.remote() + " has closed. With acks=0, that request and any later ones are lost");
            }
            frames.discard();
        }
        if (!frames.canAcceptMore())
        {
            responses.onPaused();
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
        else if (responses.hasWaited(stallNs))
        {
            fail(Level.WARNING, "it has not read a response in time");
        }
        else if (hangUpNs != 0 && nowNs - hangUpNs > stallNs)
        {
            fail(Level.WARNING, "it has not reconnected after a failed request");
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
            final boolean isLoss = mayLoseRecords();
            frames.discard();
            log(isLoss ? Level.WARNING : level, "closes the connection from " + session.remote() + ": " + cause +
                (isLoss ? ". If it uses acks=0, its last records may be lost" : ""));
            responses.flush();
            final Future<?> unused = channel.close();
        }
    }

    private static void log(final Level level, final String event)
    {
        BackgroundLog.log(level, "the Kafka gateway " + event.replaceAll("\\p{Cntrl}", "?"), null);
    }
}

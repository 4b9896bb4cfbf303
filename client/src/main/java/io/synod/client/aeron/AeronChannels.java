// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.CompletableFuture;

import io.synod.client.loop.CommandChannel;
import io.synod.client.loop.MemberChannels;
import io.synod.transport.aeron.ClientChannels;
import io.synod.transport.aeron.CommandsStream;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.LinkSink;
import io.synod.transport.client.RequestEncoder;

/** Adapts {@link ClientChannels} to the loop. It neither runs nor closes their driver. */
public class AeronChannels implements MemberChannels
{
    private final ClientChannels channels;
    /** Whether the loop's thread runs the media driver, and so sees each datagram arrive. */
    private final boolean seesArrivals;

    public AeronChannels(final ClientChannels channels, final TransportDriver driver)
    {
        this.channels = channels;
        seesArrivals = driver.sleeper() != null;
    }

    /** See {@link io.synod.client.loop.ClientTransport#maxCommandLength}. */
    public static int maxCommandLength(final TransportConfig config)
    {
        return TransportConfig.maxFrameLength(config.requestTermLength()) - RequestEncoder.APPEND_HEAD_LENGTH;
    }

    @Override
    public int work()
    {
        channels.advance();
        return 0;
    }

    @Override
    public LinkSink link(final int memberId)
    {
        return channels.link(memberId);
    }

    @Override
    public LinkSink namedLink(final int memberId)
    {
        return channels.namedLink(memberId);
    }

    @Override
    public LinkSink promptLink(final int memberId)
    {
        return channels.promptLink(memberId);
    }

    @Override
    public int maxWholeLength(final int memberId)
    {
        return channels.isConnected(memberId) ? channels.maxWholeLength(memberId) : 0;
    }

    @Override
    public int namedWholeLength(final int memberId)
    {
        return channels.namedWholeLength(memberId);
    }

    @Override
    public long quietNs(final int memberId)
    {
        return channels.quietNs(memberId);
    }

    @Override
    public String responseChannel(final int memberId)
    {
        return channels.responseChannel(memberId);
    }

    @Override
    public int repliesStreamId()
    {
        return channels.repliesStreamId();
    }

    @Override
    public int pollReplies(final FrameHandler handler, final int fragmentLimit)
    {
        return channels.pollReplies(handler, fragmentLimit);
    }

    @Override
    public CommandChannel openCommands()
    {
        return new Commands(channels.openCommands(), seesArrivals);
    }

    @Override
    public CompletableFuture<Void> close()
    {
        channels.close();
        return CompletableFuture.completedFuture(null);
    }

    private record Commands(CommandsStream stream, boolean seesArrivals) implements CommandChannel
    {
        @Override
        public int streamId()
        {
            return stream.streamId();
        }

        @Override
        public boolean isOpen()
        {
            return stream.isOpen();
        }

        @Override
        public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
        {
            return stream.poll(handler, fragmentLimit);
        }

        @Override
        public boolean notifyArrivals(final Runnable action)
        {
            if (seesArrivals)
            {
                stream.arrivals().runOnArrival(action);
            }
            return seesArrivals;
        }

        @Override
        public long datagrams(final int memberId)
        {
            return stream.arrivals().datagrams(memberId);
        }

        @Override
        public long commandBytes(final int memberId)
        {
            return stream.arrivals().commandBytes(memberId);
        }

        @Override
        public void close()
        {
            stream.close();
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

import io.synod.client.ClientTimes;
import io.synod.transport.aeron.CommandChannel;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.MemberChannels;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.LinkSink;

/** A transport without members. It counts what the loop does, and fails when it is told to. */
public final class FakeTransport implements ClientTransport, MemberChannels
{
    private static final MemberAddresses MEMBERS = MemberAddresses.parse("0=127.0.0.1:1");

    /** What the next attempts to open return; null for open channels at once. */
    public CompletableFuture<MemberChannels> opening;
    public long nowNs;
    int opened;
    int closed;
    boolean isLost;
    /** What {@link #openCommands} returns. */
    Supplier<CommandChannel> commands;
    /** Whether the links are up. They then take every frame. */
    boolean isConnected;

    /** Returns a loop that runs in its callers' polls and waits, at the time {@link #nowNs}. */
    public ClientLoop newLoop()
    {
        return newLoop(loop -> new LoopHost()
        {
            @Override
            public void wake()
            {
                // The next poll finds the work.
            }

            @Override
            public synchronized int poll()
            {
                return loop.doWork();
            }

            @Override
            public void park(final long maxNs)
            {
                poll();
                LoopHost.super.park(Math.min(maxNs, 100_000L));
            }
        });
    }

    public ClientLoop newLoop(final Function<ClientLoop, LoopHost> host)
    {
        return new ClientLoop(
            new LoopEnvironment(() -> nowNs, () -> 0, new AtomicLong()::incrementAndGet, Runnable::run, () -> null),
            this, MEMBERS, new ClientIdentity(1, 0), ClientTimes.defaults(), host);
    }

    @Override
    public CompletableFuture<MemberChannels> open(final MemberAddresses members)
    {
        opened++;
        isLost = false;
        return opening == null ? CompletableFuture.completedFuture(this) : opening;
    }

    @Override
    public int maxCommandLength()
    {
        return 1 << 10;
    }

    @Override
    public int work()
    {
        if (isLost)
        {
            throw new IllegalStateException("the media driver has dropped this client");
        }
        return 0;
    }

    @Override
    public LinkSink link(final int memberId)
    {
        return (head, headLength, body, offset, length) -> isConnected;
    }

    @Override
    public LinkSink namedLink(final int memberId)
    {
        return link(memberId);
    }

    @Override
    public LinkSink promptLink(final int memberId)
    {
        return link(memberId);
    }

    @Override
    public int maxWholeLength(final int memberId)
    {
        return isConnected ? maxCommandLength() : 0;
    }

    @Override
    public int namedWholeLength(final int memberId)
    {
        return 0;
    }

    @Override
    public long quietNs(final int memberId)
    {
        return 0;
    }

    @Override
    public String responseChannel(final int memberId)
    {
        return null;
    }

    @Override
    public int repliesStreamId()
    {
        return 1;
    }

    @Override
    public int pollReplies(final FrameHandler handler, final int fragmentLimit)
    {
        return 0;
    }

    @Override
    public CommandChannel openCommands()
    {
        return commands.get();
    }

    @Override
    public void close()
    {
        closed++;
    }
}

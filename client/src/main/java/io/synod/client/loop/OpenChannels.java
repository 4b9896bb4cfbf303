// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.support.Causes;
import io.synod.transport.aeron.CommandChannel;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.MemberChannels;
import io.synod.transport.client.LinkSink;

/**
 * Opens, runs and closes a loop's {@link MemberChannels}, and keeps the {@link SharedLink}s that outlive them. Only the
 * loop may use it, except for the methods that read a volatile field.
 */
final class OpenChannels
{
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ClientTransport transport;
    private final Runnable wake;
    private final SharedLink[] links = new SharedLink[Ballot.MAX_MEMBER_ID + 1];
    /** The links for named logs. They are opened when the first connection to a named log is made. */
    private final SharedLink[] namedLinks = new SharedLink[Ballot.MAX_MEMBER_ID + 1];
    private boolean areNamedWanted;
    private boolean areNamedOpen;
    private boolean hasChanged;
    private boolean isBackPressured;
    private boolean wasServed;
    private boolean wasLost;
    private boolean isBackingOff;
    private long failedNs;
    /** Null unless an attempt is running. */
    private CompletableFuture<MemberChannels> opening;
    /** Null while the channels are closed. */
    private volatile MemberChannels channels;
    private volatile CompletableFuture<Void> closing = CompletableFuture.completedFuture(null);
    private volatile Throwable failure;
    private final AtomicLong attempts = new AtomicLong();

    OpenChannels(final ClientTransport transport, final Runnable wake)
    {
        this.transport = transport;
        this.wake = wake;
        Arrays.setAll(links, id -> new SharedLink(this::onBackPressure));
        Arrays.setAll(namedLinks, id -> new SharedLink(this::onBackPressure));
    }

    boolean isOpen()
    {
        return channels != null;
    }

    boolean isOpening()
    {
        return opening != null;
    }

    boolean isUnused()
    {
        return !isOpen() && !isOpening();
    }

    /** False while the last channels are still closing. */
    boolean hasClosed()
    {
        return closing.isDone();
    }

    /** Why the last attempt to open the channels has failed; null if it has not. */
    Throwable failure()
    {
        return failure;
    }

    /** The number of attempts that have ended. */
    long attempts()
    {
        return attempts.get();
    }

    /** A new connection does not wait for the pause after a failed attempt. */
    void onNewConnection(final LogRoute route)
    {
        areNamedWanted |= route != null;
        isBackingOff = false;
        wasLost &= failure == null;
    }

    /** Begins or continues to open the channels. Returns true when an attempt has ended. */
    boolean tryOpen(final MemberAddresses members, final long nowNs)
    {
        if (opening == null && hasClosed() && (!isBackingOff || nowNs - failedNs >= RETRY_NS))
        {
            opening = CompletableFuture.completedFuture(members)
                .thenCompose(wasLost ? transport::reopen : transport::open);
            final Future<?> unused = opening.whenComplete((opened, thrown) -> wake.run());
        }
        if (opening == null || !opening.isDone())
        {
            return false;
        }
        failure = opening.handle((opened, thrown) -> Causes.unwrap(thrown)).join();
        channels = failure == null ? opening.join() : null;
        opening = null;
        isBackingOff = !isOpen();
        failedNs = nowNs;
        attempts.incrementAndGet();
        if (isOpen())
        {
            use(links, members.members(), channels::link);
        }
        return true;
    }

    private void use(final SharedLink[] table, final long members, final IntFunction<LinkSink> sinks)
    {
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            table[id].use(sinks.apply(id), channels.promptLink(id));
        }
    }

    /** Closes channels that connections still need. */
    void lose()
    {
        close();
        wasLost = true;
    }

    /** Begins to close the channels, including those that are still opening. */
    void close()
    {
        final MemberChannels open = channels;
        for (int i = 0; i < links.length; i++)
        {
            links[i].use(null, null);
            namedLinks[i].use(null, null);
        }
        areNamedOpen = false;
        wasLost = false;
        if (opening != null)
        {
            final Future<?> unused = opening.thenCompose(
                late -> late == null ? CompletableFuture.completedFuture(null) : transport.close(late));
            opening = null;
        }
        if (open != null)
        {
            closing = CompletableFuture.completedFuture(open).thenCompose(transport::close);
            channels = null;
            final Future<?> unused = closing.whenComplete((closed, thrown) -> wake.run());
        }
    }

    /** Runs the transport, and reads the state of the links to a {@link MemberSet}. */
    int work(final long members)
    {
        final MemberChannels open = channels;
        if (areNamedWanted && !areNamedOpen)
        {
            use(namedLinks, members, open::namedLink);
            areNamedOpen = true;
        }
        final int workCount = open.work();
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            final String responseChannel = open.responseChannel(id);
            hasChanged |= links[id].update(open.maxWholeLength(id), responseChannel);
            hasChanged |= areNamedOpen && namedLinks[id].update(open.namedWholeLength(id), responseChannel);
        }
        return workCount;
    }

    /** Whether a link has changed since the last call. */
    boolean takeChange()
    {
        final boolean result = hasChanged;
        hasChanged = false;
        return result;
    }

    /** Makes the loop visit the current task again in its next step, as after an offer that has failed. */
    void onBackPressure()
    {
        isBackPressured = true;
    }

    boolean takeBackPressure()
    {
        final boolean result = isBackPressured;
        isBackPressured = false;
        return result;
    }

    int pollReplies(final FrameHandler handler, final int fragmentLimit)
    {
        final int count = channels.pollReplies(handler, fragmentLimit);
        wasServed |= count > 0;
        return count;
    }

    /** Whether a member has ever responded, also before the channels were reopened. */
    boolean wasServed()
    {
        return wasServed;
    }

    boolean isAnyReached()
    {
        return Arrays.stream(links).anyMatch(SharedLink::isConnected);
    }

    CommandChannel openCommands()
    {
        return channels.openCommands();
    }

    SharedLink link(final int memberId)
    {
        return links[memberId];
    }

    SharedLink namedLink(final int memberId)
    {
        return namedLinks[memberId];
    }

    long quietNs(final int memberId)
    {
        return links[memberId].isConnected() ? channels.quietNs(memberId) : 0;
    }

    int repliesStreamId()
    {
        return channels.repliesStreamId();
    }

    int maxCommandLength()
    {
        return transport.maxCommandLength();
    }
}

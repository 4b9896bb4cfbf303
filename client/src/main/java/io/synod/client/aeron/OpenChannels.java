// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;

import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;

import io.synod.handle.Interrupts;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.ClientChannels;
import io.synod.transport.aeron.CommandsStream;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

/**
 * An Aeron client, possibly with its media driver, and its channels. It can be closed and reopened.
 * <p>
 * One thread at a time may use it, except for {@link #link}, {@link #namedLink} and {@link #repliesStreamId}. Other
 * threads may send at any time, so this class holds the send lock during every call that might close a stream. Opening
 * and closing run on a separate thread, because an interrupt of the caller would close the shared Aeron client.
 */
final class OpenChannels
{
    private static final int MANY_FRAGMENTS = 4;

    /** Opens the request channels to all members, and the response channel. */
    @FunctionalInterface
    interface Opener
    {
        ClientChannels open(TransportDriver driver, MemberAddresses members);
    }

    final SpareStreams spares = new SpareStreams();

    private final TransportConfig config;
    private final Opener opener;
    private final PollingThreads threads;
    private final ReentrantLock sending = new ReentrantLock();
    private final SharedLink[] links = new SharedLink[Ballot.MAX_MEMBER_ID + 1];
    /** The links for named logs. They are opened when the first connection to a named log is made. */
    private final SharedLink[] namedLinks = new SharedLink[Ballot.MAX_MEMBER_ID + 1];
    private boolean areNamedWanted;
    private boolean areNamedOpen;
    private boolean hasReplies;
    private volatile boolean wasServed;
    /** The driver and the channels are null while this is closed. */
    private TransportDriver driver;
    private ClientChannels channels;
    private volatile int repliesStreamId;

    OpenChannels(final TransportConfig config, final Opener opener, final PollingThreads threads)
    {
        this.config = config;
        this.opener = opener;
        this.threads = threads;
        for (int i = 0; i < links.length; i++)
        {
            links[i] = new SharedLink(sending, threads);
            namedLinks[i] = new SharedLink(sending, threads);
        }
    }

    /** Throws if the external media driver is gone, since this process cannot start it. */
    void refuseWithoutDriver()
    {
        if (config.driverMode() == DriverMode.EXTERNAL && !TransportDriver.isRunning(config.driverDirectory()))
        {
            throw new TransportStoppedException("the media driver in transport.driverDirectory=" +
                config.driverDirectory() +
                " is no longer running: restart it, or close this client and use another node");
        }
    }

    boolean isOpen()
    {
        return driver != null;
    }

    void open(final MemberAddresses members)
    {
        Interrupts.runShielded(() -> openUnshielded(members));
    }

    private void openUnshielded(final MemberAddresses members)
    {
        final TransportDriver launched = TransportDriver.launch(config, error ->
        {
            // Ignored: unreachable members are retried, and a node handles the errors of its own driver.
        });
        sending.lock();
        try
        {
            channels = opener.open(launched, members);
            repliesStreamId = channels.repliesStreamId();
            members.forEach(member -> links[member.memberId()].use(
                channels.link(member.memberId()), channels.promptLink(member.memberId())));
            driver = launched;
            threads.onDriver(driver);
        }
        finally
        {
            sending.unlock();
            if (driver == null)
            {
                CloseHelper.quietClose(launched);
            }
        }
    }

    void close()
    {
        if (isOpen())
        {
            Interrupts.runShielded(this::closeUnshielded);
        }
    }

    private void closeUnshielded()
    {
        final ClientChannels openChannels = channels;
        final TransportDriver openDriver = driver;
        channels = null;
        driver = null;
        threads.onDriver(null);
        sending.lock();
        try
        {
            for (int i = 0; i < links.length; i++)
            {
                links[i].use(null, null);
                namedLinks[i].use(null, null);
            }
            areNamedOpen = false;
            CloseHelper.closeAll(spares::closeAll, openChannels, openDriver);
        }
        finally
        {
            sending.unlock();
        }
    }

    /** Opens a stream of commands. Waits for the driver, which may drop this client meanwhile. */
    CommandsStream openCommands()
    {
        final CommandsStream[] opened = new CommandsStream[1];
        Interrupts.runShielded(() ->
        {
            sending.lock();
            try
            {
                opened[0] = channels.openCommands();
            }
            finally
            {
                sending.unlock();
            }
        });
        return opened[0];
    }

    /** Runs an action while no other thread sends. Any thread may call this. */
    void sendExclusively(final Runnable action)
    {
        sending.lock();
        try
        {
            action.run();
        }
        finally
        {
            sending.unlock();
        }
    }

    /** Transmits the queued frames. */
    int drive()
    {
        return driver.drive();
    }

    /**
     * Does the work of the driver and of the channels to {@code members}. Throws {@link AgentTerminationException} if
     * the driver has dropped this client.
     */
    int work(final MemberAddresses members)
    {
        final int workCount = driver.drive();
        sending.lock();
        try
        {
            final int more = driver.workForClient();
            if (areNamedWanted && !areNamedOpen)
            {
                members.forEach(member -> namedLinks[member.memberId()].use(
                    channels.namedLink(member.memberId()), channels.promptLink(member.memberId())));
                areNamedOpen = true;
            }
            channels.advance();
            spares.closeExpired();
            publishStates(members.members());
            return workCount + more;
        }
        finally
        {
            sending.unlock();
        }
    }

    void wantNamedLinks()
    {
        areNamedWanted = true;
    }

    private void publishStates(final long members)
    {
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            links[id].publish(channels.isConnected(id) ? channels.maxWholeLength(id) : 0);
            links[id].publishQuiet(channels.quietNs(id));
            if (areNamedOpen)
            {
                namedLinks[id].publish(channels.namedWholeLength(id));
            }
            final String channel = channels.responseChannel(id);
            if (!Objects.equals(channel, links[id].responseChannel()))
            {
                links[id].replyAt(channel);
            }
        }
    }

    /** Whether a member is unreachable, or none has responded since the last call. */
    boolean takeSilence(final long members)
    {
        boolean isSilent = !hasReplies;
        hasReplies = false;
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            isSilent |= !links[id].isConnected();
        }

        return isSilent;
    }

    /** Whether a member has ever responded, also before the channels were reopened. Any thread may call this. */
    boolean wasServed()
    {
        return wasServed;
    }

    int pollReplies(final FrameHandler handler, final int fragmentLimit)
    {
        final int count = channels.pollReplies(handler, fragmentLimit);
        if (count > 0)
        {
            hasReplies = true;
            if (!wasServed)
            {
                wasServed = true;
            }
            // The responses may be for a connection other than the polled one.
            threads.pollers().wakeAll();
        }
        return wakeDriverIfMany(count);
    }

    /**
     * Wakes the driver if many fragments were read from a stream. More may be waiting for buffer space, and the driver
     * notices the freed space only when it runs. Returns the count.
     */
    int wakeDriverIfMany(final int count)
    {
        if (count >= MANY_FRAGMENTS)
        {
            threads.onRequest();
        }
        return count;
    }

    SharedLink link(final int memberId)
    {
        return links[memberId];
    }

    /** As {@link #link}, for named logs. Only {@link #link} knows the response channel. */
    SharedLink namedLink(final int memberId)
    {
        return namedLinks[memberId];
    }

    int repliesStreamId()
    {
        return repliesStreamId;
    }
}

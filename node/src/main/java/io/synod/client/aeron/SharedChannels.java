// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.AgentTerminationException;

import io.synod.transport.aeron.ClientChannels;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.AnswerAdapter;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.RequestEncoder;

/**
 * The way of one process to all members: an Aeron client, perhaps with its media driver, a stream of requests to each
 * member, and one of answers. Many lines share it. It is open while there are lines.
 * <p>
 * It has no thread: whichever line is polled does the work for all, and puts the answers into their inboxes. A line
 * that finds another one at work does not wait. No code of an application runs meanwhile, so that a handler that blocks
 * holds up only its own line.
 * <p>
 * If a thread pauses for too long, the media driver drops the Aeron client. Then all is opened again, and each line
 * gets a new connection id, because the members still have the old channels under the old ones.
 */
public final class SharedChannels
{
    private static final int FRAGMENT_LIMIT = 64;

    private final TransportConfig config;
    private final ClientIdentity identity;
    private final MemberAddresses configured;
    private final ClusterNews news = new ClusterNews();
    private final FrameHandler answers = this::onAnswer;

    /** Held by the thread that works for all lines. Guards all that follows. */
    private final ReentrantLock working = new ReentrantLock();
    private final OpenChannels channels;
    private final Long2ObjectHashMap<ClientLine> lines = new Long2ObjectHashMap<>();
    private final Subscribers subscribers = new Subscribers();

    // Read by all lines.
    private volatile MemberAddresses members;
    private volatile int lineCount;
    /** How often the channels were opened. Written after everything that lines must know of them. */
    private volatile long openings;

    /**
     * Describes the way, and opens nothing.
     *
     * @param config       of the transport and its media driver.
     * @param responseHost name or address of this machine, reachable from the members.
     * @param errorHandler gets the errors of the media driver.
     * @param threads      that poll.
     */
    public SharedChannels(
        final TransportConfig config,
        final MemberAddresses members,
        final ClientIdentity identity,
        final String responseHost,
        final ErrorHandler errorHandler,
        final LineThreads threads)
    {
        this(config, members, identity, errorHandler, threads,
            (driver, present) -> new ClientChannels(driver, config, present, responseHost));
    }

    private SharedChannels(
        final TransportConfig config,
        final MemberAddresses members,
        final ClientIdentity identity,
        final ErrorHandler errorHandler,
        final LineThreads threads,
        final OpenChannels.Way way)
    {
        this.config = config;
        this.identity = identity;
        this.members = members;
        configured = members;
        channels = new OpenChannels(config, way, errorHandler, threads);
    }

    /**
     * Describes the way from an embedded node. It uses the node's media driver, and shared memory to the node's own
     * member.
     *
     * @param own     where the member listens.
     * @param threads that poll.
     */
    public static SharedChannels ofNode(
        final TransportDriver driver,
        final TransportConfig transport,
        final MemberAddresses members,
        final ListenAddress own,
        final ClientIdentity identity,
        final LineThreads threads)
    {
        final TransportConfig config = transport.withSharedDriver(driver.directory());
        return new SharedChannels(config, members, identity, error ->
        {
            // The node handles the errors of its driver.
        }, threads, (client, present) -> own.isApart() ?
            new ClientChannels(client, config, present, own) :
            new ClientChannels(client, config, present, own.host(), own.told().memberId()));
    }

    /**
     * Adds a line. The first one opens the channels.
     *
     * @return not connected yet: its polls connect it.
     */
    public ClientLine newLine()
    {
        working.lock();
        try
        {
            if (!channels.isOpen())
            {
                open();
            }
            final ClientLine line = new ClientLine(this, identity);
            lines.put(line.connectionId(), line);
            lineCount = lines.size();
            return line;
        }
        finally
        {
            if (lines.isEmpty())
            {
                // There was no memory for the line.
                closeAll();
            }
            working.unlock();
        }
    }

    private void open()
    {
        channels.open(members);
        final List<ClientLine> all = new ArrayList<>(lines.values());
        lines.clear();
        for (final ClientLine line : all)
        {
            line.renewId();
            lines.put(line.connectionId(), line);
        }
        boolean isComplete = false;
        try
        {
            all.forEach(line -> line.openCommandsAgain(channels));
            isComplete = true;
        }
        finally
        {
            if (!isComplete)
            {
                // The next attempt begins anew.
                closeQuietly();
            }
        }
        final long next = openings + 1;
        openings = next;
    }

    private void closeAll()
    {
        lines.values().forEach(ClientLine::closeCommands);
        channels.close();
    }

    /**
     * Does the work of all lines, unless another thread does it. Opens the channels again if the media driver has
     * dropped this client, or if the members have changed.
     *
     * @param line whose commands are received, too.
     * @throws AgentTerminationException if this thread was interrupted, or an external media driver is not running.
     */
    int work(final ClientLine line)
    {
        refuseIfInterrupted();
        if (!working.tryLock())
        {
            return 0;
        }
        try
        {
            if (channels.isOpen() && news.isNew())
            {
                followNews();
            }
            if (channels.isOpen())
            {
                try
                {
                    return step(line);
                }
                catch (final AgentTerminationException ex)
                {
                    closeQuietly();
                    refuseIfInterrupted();
                }
            }
            channels.refuseWithoutDriver();
            open();
            return 1;
        }
        finally
        {
            working.unlock();
        }
    }

    /** Connects to the new members, too. */
    private void followNews()
    {
        final MemberAddresses wanted = news.take(members, id -> channels.link(id).isConnected());
        if (wanted != null)
        {
            closeQuietly();
            members = wanted;
        }
    }

    /** An Aeron client ends when a thread that was interrupted works for it. */
    private static void refuseIfInterrupted()
    {
        if (Thread.currentThread().isInterrupted())
        {
            throw new AgentTerminationException("this thread was interrupted");
        }
    }

    private void closeQuietly()
    {
        try
        {
            closeAll();
        }
        catch (final RuntimeException ex)
        {
            // It had failed before. What matters is the next attempt to open it.
        }
    }

    /** As {@link #work}, while the line is closing: does not open the channels again. */
    int workOut(final ClientLine line)
    {
        refuseIfInterrupted();
        if (!working.tryLock())
        {
            return 0;
        }
        try
        {
            return channels.isOpen() ? step(line) : 0;
        }
        finally
        {
            working.unlock();
        }
    }

    private int step(final ClientLine line)
    {
        return channels.work(members) + channels.pollAnswers(answers, FRAGMENT_LIMIT) +
            subscribers.receive(line, FRAGMENT_LIMIT);
    }

    private void onAnswer(final DirectBuffer buffer, final int offset, final int length)
    {
        final ClientLine line = lines.get(AnswerAdapter.connectionId(buffer, offset, length));
        if (line != null)
        {
            line.onAnswer(buffer, offset, length);
        }
    }

    /** Opens a stream of commands to a line. If that fails, the line is closed. */
    void openCommands(final ClientLine line)
    {
        working.lock();
        boolean isOpen = false;
        try
        {
            refuseIfInterrupted();
            subscribers.add(line);
            if (!tryOpen(line))
            {
                // The media driver has dropped this client while nobody polled.
                closeQuietly();
                open();
            }
            isOpen = true;
        }
        finally
        {
            if (!isOpen)
            {
                remove(line);
            }
            working.unlock();
        }
    }

    private boolean tryOpen(final ClientLine line)
    {
        try
        {
            line.openCommands(channels);
            return true;
        }
        catch (final RuntimeException ex)
        {
            return false;
        }
    }

    /** The last line closes the channels. */
    void remove(final ClientLine line)
    {
        working.lock();
        try
        {
            lines.remove(line.connectionId());
            subscribers.remove(line);
            lineCount = lines.size();
            if (!lines.isEmpty())
            {
                line.closeCommands();
                return;
            }
            // Lines to come may meet another cluster at the addresses that were configured.
            news.forget();
            members = configured;
            if (channels.isOpen())
            {
                // What the last line has said must still leave.
                channels.drive();
                line.closeCommands();
                closeAll();
            }
        }
        finally
        {
            working.unlock();
        }
    }

    // Called by any line at any time.

    ClusterNews news()
    {
        return news;
    }

    SharedLink link(final int memberId)
    {
        return channels.link(memberId);
    }

    MemberAddresses members()
    {
        return members;
    }

    long openings()
    {
        return openings;
    }

    int lineCount()
    {
        return lineCount;
    }

    int answersStreamId()
    {
        return channels.answersStreamId();
    }

    boolean isDrivenByPolls()
    {
        return config.driverMode() == DriverMode.INVOKER;
    }

    /** The longest command that fits into a frame, in bytes. */
    int maxCommandLength()
    {
        return TransportConfig.maxFrameLength(config.requestTermLength()) - RequestEncoder.APPEND_HEAD_LENGTH;
    }
}

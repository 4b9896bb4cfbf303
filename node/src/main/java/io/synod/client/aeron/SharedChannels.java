// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.AgentTerminationException;

import io.synod.handle.Interrupts;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.ClientChannels;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Sleepers;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.ReplyAdapter;
import io.synod.transport.client.RequestEncoder;

/**
 * One process's channels to all members: an Aeron client, possibly with its media driver, a request stream to each
 * member, and one response stream. Many connections share them, and they are open while there are connections.
 * <p>
 * Whichever connection is polled does the shared work, and puts responses into the other connections' inboxes. A
 * connection that finds another one doing that work does not wait. No application code runs during it, so a blocking
 * handler delays only its own connection. The {@link Caretaker} polls the connections that their application neglects.
 * <p>
 * If a thread pauses for too long, the media driver drops the Aeron client. Everything is then reopened, and each
 * connection gets a new id, because the members associate the old ids with the old channels.
 */
public final class SharedChannels
{
    private static final int FRAGMENT_LIMIT = 64;
    /** Longer than a thread takes to poll hundreds of idle subscriptions. */
    private static final long SUBSCRIBER_INTERVAL_NS = 30_000L;

    /** Longer than a thread takes to poll dozens of busy appenders. */
    private static final long TURN_NS = 200_000L;

    private final TransportConfig config;
    private final ClientIdentity identity;
    private final MemberAddresses configured;
    private final ClusterNews news = new ClusterNews();
    private final WaitDiagnosis diagnosis = new WaitDiagnosis();
    private final FrameHandler answers = this::onAnswer;
    private final Caretaker caretaker = new Caretaker();
    private final Sleepers pollers;

    /** Held by the thread that does the shared work. Guards the fields below. */
    private final ReentrantLock working = new ReentrantLock();
    private final OpenChannels channels;
    private final Long2ObjectHashMap<ClientConnection> connections = new Long2ObjectHashMap<>();
    private final Subscribers subscribers = new Subscribers();
    private final SharedCommands sharedCommands = new SharedCommands(connections::get);
    private boolean isFollowing = true;

    // Read by all connections.
    private volatile MemberAddresses members;
    private volatile int connectionCount;
    /** When a subscription to a named log last did the shared work. */
    private volatile long subscriberWorkedNs = System.nanoTime();

    /** When {@link #workInTurn} last did the shared work. */
    private volatile long turnWorkedNs = System.nanoTime() - TURN_NS;
    private volatile Runnable nodeSearch = () -> {};
    /** How many times the channels were opened. Written last, to publish the new channels to the connections. */
    private volatile long openings;

    /**
     * Creates the channels without opening them.
     *
     * @param config       the configuration of the transport and its media driver.
     * @param responseHost this machine's name or address, reachable from the members.
     * @param threads      the threads that poll the connections.
     */
    public SharedChannels(
        final TransportConfig config,
        final MemberAddresses members,
        final ClientIdentity identity,
        final String responseHost,
        final PollingThreads threads)
    {
        this(config, members, identity, threads,
            (driver, present) -> new ClientChannels(driver, config, present, responseHost));
    }

    private SharedChannels(
        final TransportConfig config,
        final MemberAddresses members,
        final ClientIdentity identity,
        final PollingThreads threads,
        final OpenChannels.Way way)
    {
        this.config = config;
        this.identity = identity;
        this.members = members;
        configured = members;
        pollers = threads.pollers();
        channels = new OpenChannels(config, way, threads);
    }

    /**
     * Creates the channels of an embedded node. They use the node's media driver, and shared memory to the local
     * member.
     *
     * @param own     where the local member listens.
     * @param threads the threads that poll the connections.
     */
    public static SharedChannels ofNode(
        final TransportDriver driver,
        final TransportConfig transport,
        final MemberAddresses members,
        final ListenAddress own,
        final ClientIdentity identity,
        final PollingThreads threads)
    {
        final TransportConfig config = transport.withSharedDriver(driver.directory());
        return new SharedChannels(config, members, identity, threads, (client, present) -> own.isApart() ?
            new ClientChannels(client, config, present, own) :
            new ClientChannels(client, config, present, own.host(), own.told().memberId()));
    }

    /** Probes the members to explain a wait during which none of them responds. */
    public void probeSilentMembers(final String clusterName)
    {
        diagnosis.probeWith(new SilenceProbe(clusterName, config.keys()));
    }

    /** Sets what is called repeatedly while a named log has a replica on a node that this process does not know. */
    public void searchNodesWith(final Runnable search)
    {
        nodeSearch = search;
    }

    /** Ignores the membership changes that members report. Call this before the first connection. */
    void stayWithMembers()
    {
        isFollowing = false;
    }

    /**
     * Adds a connection. The first one opens the channels.
     *
     * @return a connection that connects as it is polled.
     */
    public ClientConnection newConnection()
    {
        return newConnection(null);
    }

    /**
     * As {@link #newConnection()}.
     *
     * @param route the route of a named log; null for log 0.
     */
    public ClientConnection newConnection(final LogRoute route)
    {
        working.lock();
        try
        {
            if (!channels.isOpen())
            {
                open();
            }
            if (route != null)
            {
                channels.wantNamedLinks();
            }
            final ClientConnection connection = new ClientConnection(this, identity, route);
            connections.put(connection.connectionId(), connection);
            connectionCount = connections.size();
            return connection;
        }
        finally
        {
            if (connections.isEmpty())
            {
                // There was no memory for the connection.
                closeAll();
            }
            working.unlock();
        }
    }

    private void open()
    {
        channels.open(members);
        final List<ClientConnection> all = new ArrayList<>(connections.values());
        connections.clear();
        for (final ClientConnection connection : all)
        {
            connection.renewId();
            connections.put(connection.connectionId(), connection);
        }
        boolean isComplete = false;
        try
        {
            all.forEach(connection -> connection.openCommandsAgain(channels));
            isComplete = true;
        }
        finally
        {
            if (!isComplete)
            {
                // The next attempt starts from scratch.
                closeQuietly();
            }
        }
        final long next = openings + 1;
        openings = next;
    }

    private void closeAll()
    {
        connections.values().forEach(ClientConnection::closeCommands);
        sharedCommands.close();
        channels.close();
    }

    /**
     * Does the shared work, unless another thread is doing it. Reopens the channels if the media driver has dropped
     * this client, or if the membership has changed.
     *
     * @param connection the calling connection, whose commands are also received.
     * @throws AgentTerminationException if an external media driver is not running.
     */
    int work(final ClientConnection connection)
    {
        if (!working.tryLock())
        {
            return 0;
        }
        final boolean wasInterrupted = Thread.interrupted();
        try
        {
            if (connections.isEmpty())
            {
                // The caretaker may come after the last connection was closed.
                return 0;
            }
            if (isFollowing && channels.isOpen() && news.isNew())
            {
                followNews();
            }
            if (channels.isOpen())
            {
                try
                {
                    return step(connection);
                }
                catch (final AgentTerminationException ex)
                {
                    closeQuietly();
                }
            }
            channels.refuseWithoutDriver();
            open();
            return 1;
        }
        finally
        {
            working.unlock();
            Interrupts.restore(wasInterrupted);
        }
    }

    /**
     * As {@link #work}, unless another connection has just done it, after this one's last call. A thread that polls
     * many connections in turn then does the work once per round, and their requests share datagrams.
     */
    int workInTurn(final ClientConnection connection)
    {
        final long nowNs = System.nanoTime();
        final long lastNs = turnWorkedNs;
        if (lastNs != connection.seenTurnNs && nowNs - lastNs < TURN_NS)
        {
            connection.seenTurnNs = lastNs;
            return 0;
        }
        turnWorkedNs = nowNs;
        connection.seenTurnNs = nowNs;
        return work(connection);
    }

    /** As {@link #work}, unless another subscription to a named log has just done it. */
    int workForSubscriber(final ClientConnection connection, final long nowNs)
    {
        if (nowNs - subscriberWorkedNs < SUBSCRIBER_INTERVAL_NS)
        {
            return 0;
        }
        subscriberWorkedNs = nowNs;
        return work(connection);
    }

    /** Closes the channels if the membership has new addresses, so that they are reopened with those. */
    private void followNews()
    {
        final MemberAddresses wanted = news.take(members, id -> channels.link(id).isConnected());
        if (wanted != null)
        {
            closeQuietly();
            members = wanted;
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
            // The channels had already failed. Only the next attempt to open them matters.
        }
    }

    /** As {@link #work}, while the connection is closing: does not open the channels again. */
    int workOut(final ClientConnection connection)
    {
        if (!working.tryLock())
        {
            return 0;
        }
        final boolean wasInterrupted = Thread.interrupted();
        try
        {
            return channels.isOpen() ? step(connection) : 0;
        }
        finally
        {
            working.unlock();
            Interrupts.restore(wasInterrupted);
        }
    }

    private int step(final ClientConnection connection)
    {
        final int moved = runTransport();
        return moved + channels.pollReplies(answers, FRAGMENT_LIMIT) + receiveShared() +
            subscribers.receive(connection, FRAGMENT_LIMIT) +
            (moved > 0 ? subscribers.receiveForWaiting(FRAGMENT_LIMIT) : 0);
    }

    private int receiveShared()
    {
        return channels.onCommands(sharedCommands.receive(FRAGMENT_LIMIT));
    }

    /** A failure caused by an interrupt may have lost a stream, so all streams are reopened. */
    private int runTransport()
    {
        try
        {
            return channels.work(members);
        }
        catch (final Exception ex)
        {
            if (Thread.currentThread().isInterrupted())
            {
                throw new AgentTerminationException(ex);
            }
            throw ex;
        }
    }

    private void onAnswer(final DirectBuffer buffer, final int offset, final int length)
    {
        final ClientConnection connection = connections.get(ReplyAdapter.connectionId(buffer, offset, length));
        if (connection != null)
        {
            connection.onAnswer(buffer, offset, length);
        }
    }

    /** Opens a stream of commands to a connection. If that fails, the connection is closed. */
    void openCommands(final ClientConnection connection)
    {
        working.lock();
        boolean isOpen = false;
        try
        {
            if (connection.sharesCommands())
            {
                sharedCommands.count(1);
            }
            else
            {
                subscribers.add(connection);
            }
            if (!tryOpen(connection))
            {
                // The media driver dropped this client while no thread was polling.
                closeQuietly();
                open();
            }
            isOpen = true;
        }
        finally
        {
            if (!isOpen)
            {
                remove(connection);
            }
            working.unlock();
        }
    }

    private boolean tryOpen(final ClientConnection connection)
    {
        try
        {
            connection.openCommands(channels);
            return true;
        }
        catch (final RuntimeException ex)
        {
            return false;
        }
    }

    /** The last connection closes the channels. */
    void remove(final ClientConnection connection)
    {
        caretaker.remove(connection);
        working.lock();
        try
        {
            if (connections.remove(connection.connectionId()) != null && connection.sharesCommands())
            {
                sharedCommands.count(-1);
            }
            subscribers.remove(connection);
            connectionCount = connections.size();
            if (!connections.isEmpty())
            {
                connection.closeCommands();
                return;
            }
            // Later connections may find a different cluster at the configured addresses.
            news.forget();
            members = configured;
            if (channels.isOpen())
            {
                // Transmit the last connection's final messages.
                channels.drive();
                connection.closeCommands();
                closeAll();
            }
        }
        finally
        {
            working.unlock();
        }
    }

    // Called by any connection at any time.

    void searchUnknownNodes(final long wanted)
    {
        if ((wanted & ~members.members()) != MemberSet.EMPTY)
        {
            nodeSearch.run();
        }
    }

    boolean isAnyNodeReached()
    {
        final long all = members.members();
        for (int id = MemberSet.first(all); id != MemberSet.NOBODY; id = MemberSet.next(all, id))
        {
            if (link(id).isConnected())
            {
                return true;
            }
        }
        return false;
    }

    WaitDiagnosis diagnosis()
    {
        return diagnosis;
    }

    Caretaker caretaker()
    {
        return caretaker;
    }

    Sleepers pollers()
    {
        return pollers;
    }

    /** Counts the threads that wait for commands: 1 for a new one, -1 when it stops. */
    void onWaiting(final int change)
    {
        subscribers.onWaiting(change);
    }

    /** Whether a thread is doing the shared work right now. */
    boolean isWorking()
    {
        return working.isLocked();
    }

    /** The formation id of the last cluster that replaced another; 0 if none has. */
    long replacedBy()
    {
        return news.replacedBy();
    }

    ClusterNews news()
    {
        return news;
    }

    SharedLink link(final int memberId)
    {
        return channels.link(memberId);
    }

    SharedLink namedLink(final int memberId)
    {
        return channels.namedLink(memberId);
    }

    int creditWindow()
    {
        return sharedCommands.window();
    }

    /** Only for the thread that does the shared work. */
    SharedCommands sharedCommands()
    {
        return sharedCommands;
    }

    MemberAddresses members()
    {
        return members;
    }

    long openings()
    {
        return openings;
    }

    int connectionCount()
    {
        return connectionCount;
    }

    int repliesStreamId()
    {
        return channels.repliesStreamId();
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

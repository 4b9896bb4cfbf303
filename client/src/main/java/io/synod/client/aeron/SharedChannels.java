// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.locks.LockSupport;

import org.agrona.concurrent.AgentTerminationException;

import io.synod.handle.Interrupts;
import io.synod.handle.VirtualThreads;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.support.Daemon;
import io.synod.transport.aeron.AddressWatch;
import io.synod.transport.aeron.ClientChannels;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Sleepers;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.RequestEncoder;

/**
 * One process's channels to all members: an Aeron client, possibly with its media driver, a request stream to each
 * member, and one response stream. Many connections share them, and they are open while there are connections or
 * {@link SpareStreams}.
 * <p>
 * Whichever connection is polled does the <i>shared work</i>: it runs the transport, and puts responses into the other
 * connections' inboxes. A connection that finds another one doing that work does not wait. No application code runs
 * during the shared work, so a blocking handler delays only its own connection. The {@link BackgroundPoller} polls the
 * connections that their application neglects.
 * <p>
 * If a thread pauses for too long, the media driver drops the Aeron client. Everything is then reopened, as it is when
 * this machine's address changes. Each connection gets a new id, because the members associate the old ids with the old
 * channels.
 */
public final class SharedChannels
{
    enum Phase
    {
        OPEN,

        /** The work for a closing connection does not open the channels again. */
        CLOSING
    }

    private static final long LINGER_STEP_NS = 10_000_000L;

    private final TransportConfig config;
    private final ClientIdentity identity;
    private final MemberDirectory directory;
    private final WorkTurns turns = new WorkTurns();
    private final WaitDiagnosis diagnosis = new WaitDiagnosis();
    private final BackgroundPoller backgroundPoller = new BackgroundPoller();
    private final Sleepers pollers;

    /** Held by the thread that does the shared work. Guards the fields below. */
    private final WorkLock working = new WorkLock();
    private final OpenChannels channels;
    private final Demultiplexer connections;
    /** Null for the channels of a node, whose address is fixed. */
    private final AddressWatch address;
    /** Whether the channels were closed because this machine's address has changed. */
    private boolean isMoving;
    private boolean mayLinger = true;
    private boolean isLingering;

    // Read by all connections.

    private volatile Runnable nodeSearch = () -> {};
    /** How many times the channels were opened. Written last, to publish the new channels to the connections. */
    private volatile long openings;

    /** Creates the channels without opening them. The members must be able to reach {@code responseHost}. */
    public SharedChannels(
        final TransportConfig config,
        final MemberAddresses members,
        final ClientIdentity identity,
        final String responseHost,
        final PollingThreads threads)
    {
        this(config, members, identity, threads, new AddressWatch(responseHost));
    }

    private SharedChannels(
        final TransportConfig config,
        final MemberAddresses members,
        final ClientIdentity identity,
        final PollingThreads threads,
        final AddressWatch address)
    {
        this(config, members, identity, threads, address,
            (driver, addresses) -> new ClientChannels(driver, config, addresses, address.onOpen(addresses)));
    }

    private SharedChannels(
        final TransportConfig config,
        final MemberAddresses members,
        final ClientIdentity identity,
        final PollingThreads threads,
        final AddressWatch address,
        final OpenChannels.Opener opener)
    {
        this.address = address;
        this.config = config;
        this.identity = identity;
        directory = new MemberDirectory(members);
        pollers = threads.pollers();
        channels = new OpenChannels(config, opener, threads);
        connections = new Demultiplexer(channels);
    }

    /**
     * Creates the channels of an embedded node. They use the node's media driver, and shared memory to the local
     * member, which listens at {@code own}.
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
        return new SharedChannels(config, members, identity, threads, null, (client, addresses) -> own.isApart() ?
            new ClientChannels(client, config, addresses, own) :
            new ClientChannels(client, config, addresses, own.host(), own.advertised().memberId()));
    }

    /** Enables probes, which find out why no member responds while a connection waits. */
    public void probeSilentMembers(final String clusterName)
    {
        diagnosis.probeWith(new SilenceProbe(clusterName, config));
    }

    /** Sets the search for nodes. It runs repeatedly while a named log has a replica on a node that is unknown here. */
    public void searchNodesWith(final Runnable search)
    {
        nodeSearch = search;
    }

    /** Adds a connection to the main log, which connects as it is polled. The first connection opens the channels. */
    public ClientConnection newConnection()
    {
        return newConnection(null);
    }

    /** As {@link #newConnection()}, for the named log with this route. A null route means the main log. */
    public ClientConnection newConnection(final LogRoute route)
    {
        return VirtualThreads.callOnPlatform(() -> addConnection(route));
    }

    private ClientConnection addConnection(final LogRoute route)
    {
        working.lock();
        try
        {
            if (!channels.isOpen() && !isMoving)
            {
                open();
            }
            if (route != null)
            {
                channels.wantNamedLinks();
            }
            final ClientConnection connection = new ClientConnection(this, identity, route);
            connections.add(connection);
            return connection;
        }
        finally
        {
            if (connections.count() == 0)
            {
                // Creating the first connection failed, for lack of memory.
                closeAll();
            }
            working.unlock();
        }
    }

    private void open()
    {
        channels.open(directory.members());
        try
        {
            connections.renewAll();
        }
        catch (final Throwable ex)
        {
            // The next attempt starts from scratch.
            closeQuietly();
            throw ex;
        }
        isMoving = false;
        final long next = openings + 1;
        openings = next;
    }

    private void closeAll()
    {
        connections.closeCommands();
        channels.close();
    }

    /**
     * Does the shared work, unless it is another thread's turn. Reopens the channels if the media driver has dropped
     * this client, or if the membership or this machine's address has changed.
     *
     * @param connection the calling connection, whose commands are also received.
     * @param phase      that connection's phase.
     * @throws AgentTerminationException if an external media driver is not running.
     */
    int work(final ClientConnection connection, final Phase phase)
    {
        if (VirtualThreads.isVirtual(Thread.currentThread()))
        {
            // The work can block, and a virtual thread would then hold the transport until it has a carrier again.
            return !working.isBusy() && VirtualThreads.poll(() -> work(connection, phase) > 0) ? 1 : 0;
        }
        if (!working.tryLock())
        {
            return 0;
        }
        final boolean wasInterrupted = Thread.interrupted();
        try
        {
            if (phase == Phase.CLOSING)
            {
                return channels.isOpen() ? step(connection) : 0;
            }
            if (connections.count() == 0)
            {
                // The background poller may call this after the last connection was closed.
                return 0;
            }
            if (address != null && address.isCheckDue())
            {
                followAddress();
            }
            if (isMoving)
            {
                return 0;
            }
            if (channels.isOpen() && directory.isCheckDue())
            {
                followMembership();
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

    /** Closes the channels if the membership has new addresses, so that they are reopened with those. */
    private void followMembership()
    {
        final MemberAddresses wanted = directory.changedAddresses(id -> channels.link(id).isConnected());
        if (wanted != null)
        {
            closeQuietly();
            directory.use(wanted);
        }
    }

    /** Reopens the channels if this machine's address has changed, because their sockets keep the old one. */
    private void followAddress()
    {
        if (channels.isOpen() && address.hasChanged(channels.takeSilence(directory.members().members())))
        {
            isMoving = true;
            closeQuietly();
        }
        try
        {
            if (isMoving)
            {
                channels.refuseWithoutDriver();
                open();
            }
        }
        catch (final ConfigException ex)
        {
            // The response host is not an address of this machine at the moment. The next check tries again.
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

    private int step(final ClientConnection connection)
    {
        final int moved = runTransport();
        return moved + connections.receive(connection, moved > 0);
    }

    /** Runs the transport. If an interrupt makes it fail, a stream may be lost, so the caller must reopen all. */
    private int runTransport()
    {
        try
        {
            return channels.work(directory.members());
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

    /** Opens a stream of commands to a connection. If that fails, the connection is closed. */
    void openCommands(final ClientConnection connection)
    {
        VirtualThreads.runOnPlatform(() -> addCommands(connection));
    }

    private void addCommands(final ClientConnection connection)
    {
        working.lock();
        try
        {
            connections.subscribe(connection);
            try
            {
                connection.openCommands(channels);
            }
            catch (final RuntimeException ex)
            {
                // The media driver dropped this client while no thread was polling.
                closeQuietly();
                open();
            }
        }
        catch (final Throwable ex)
        {
            remove(connection);
            throw ex;
        }
        finally
        {
            working.unlock();
        }
    }

    void remove(final ClientConnection connection)
    {
        VirtualThreads.runOnPlatform(() -> removeConnection(connection));
    }

    private void removeConnection(final ClientConnection connection)
    {
        backgroundPoller.remove(connection);
        working.lock();
        try
        {
            connections.remove(connection);
            connection.releaseCommands(channels.spares);
            if (connections.count() > 0)
            {
                return;
            }
            isMoving = false;
            directory.forget();
            if (channels.isOpen())
            {
                // Transmit the last connection's final messages.
                channels.drive();
            }
            if (!closeUnlessSpare() && !isLingering)
            {
                Daemon.start("synod-channels", this::linger);
                isLingering = true;
            }
        }
        finally
        {
            working.unlock();
        }
    }

    /** Closes channels that have no connection, unless a new subscription could reuse a stream. */
    private boolean closeUnlessSpare()
    {
        if (mayLinger && !channels.spares.isEmpty())
        {
            return false;
        }
        directory.reset();
        closeAll();

        return true;
    }

    /** Runs the transport while it has spare streams, but no connection that would run it. */
    private void linger()
    {
        boolean isOver = false;
        while (!isOver)
        {
            LockSupport.parkNanos(this, LINGER_STEP_NS);
            working.lock();
            try
            {
                isOver = connections.count() > 0 || closeUnlessSpare();
                isLingering = !isOver;
                if (isLingering)
                {
                    runTransport();
                }
            }
            catch (final RuntimeException ex)
            {
                closeQuietly();
            }
            finally
            {
                working.unlock();
            }
        }
    }

    /** Makes the channels close as soon as they have no connection. */
    public void stopLingering()
    {
        VirtualThreads.runOnPlatform(this::closeOnceUnused);
    }

    private void closeOnceUnused()
    {
        working.lock();
        try
        {
            mayLinger = false;
            if (connections.count() == 0)
            {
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
        if ((wanted & ~directory.members().members()) != MemberSet.EMPTY)
        {
            nodeSearch.run();
        }
    }

    boolean isAnyNodeReached()
    {
        final long all = directory.members().members();
        for (int id = MemberSet.first(all); id != MemberSet.NOBODY; id = MemberSet.next(all, id))
        {
            if (channels.link(id).isConnected())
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

    BackgroundPoller backgroundPoller()
    {
        return backgroundPoller;
    }

    Sleepers pollers()
    {
        return pollers;
    }

    boolean isWorking()
    {
        return working.isBusy();
    }

    MemberDirectory directory()
    {
        return directory;
    }

    Demultiplexer connections()
    {
        return connections;
    }

    WorkTurns turns()
    {
        return turns;
    }

    /** Without the lock, use only the methods that {@link OpenChannels} allows for any thread. */
    OpenChannels channels()
    {
        return channels;
    }

    long openings()
    {
        return openings;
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

    /** The formation id of the latest cluster that has replaced another; 0 if there is none. */
    public long replacedBy()
    {
        return directory().replacedBy();
    }
}

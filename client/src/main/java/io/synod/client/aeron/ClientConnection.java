// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;

import io.synod.client.Members;
import io.synod.handle.UseLock;
import io.synod.handle.VirtualThreads;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.Arrivals;
import io.synod.transport.aeron.CommandsStream;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.CommandsAdapter;
import io.synod.transport.client.CommandsInbox;
import io.synod.transport.client.ReplyAdapter;
import io.synod.transport.client.ReplyInbox;

/**
 * The connection of one appender or subscription to all members. It owns a connection id, an inbox of responses and, if
 * it subscribes, a command stream. It shares everything else with other connections through {@link SharedChannels}. The
 * connections take turns at the <i>shared work</i>, which is to run the transport and distribute the received frames.
 * One thread at a time may use a connection.
 */
public final class ClientConnection implements AutoCloseable
{
    /**
     * The inbox size for responses. It suffices for all requests that a session may have in flight, even without polls.
     * Responses beyond that are dropped, and the client asks again, as after a broken connection.
     */
    private static final int MAX_REPLIES_LENGTH = 32 << 20;

    /** The inbox size for a dedicated command stream. Further frames wait in the stream, causing back pressure. */
    private static final int MAX_COMMANDS_LENGTH = 256 << 10;

    /**
     * The inbox size for the shared command stream. Flow control keeps the inbox far smaller. Further frames are
     * dropped, and the subscription asks again.
     */
    private static final int MAX_SHARED_COMMANDS_LENGTH = 4 * Demultiplexer.MAX_WINDOW;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final SharedChannels shared;
    private final ClientIdentity identity;
    /** The route and the location are null for the main log. */
    private final LogRoute route;
    private LogRoute.Location location;
    private final AeronMemberLinks links;
    private final WaitWatch waits;
    private final long seed = newConnectionId();
    private final FrameInbox answers = new FrameInbox(MAX_REPLIES_LENGTH);
    private ControlledFrameHandler repliesHandler;
    private ControlledFrameHandler commandsHandler;
    private ReplyInbox repliesInbox;
    private CommandsInbox commandsInbox;
    private long openings;
    private boolean skipsSharedWork;

    /** The time of the last shared work that this connection has seen, for {@link WorkTurns#claim}. */
    long seenTurnNs;
    private volatile boolean sharesCommands;
    /** Whether the command stream comes from the {@link SpareStreams}, and returns to them. */
    private boolean reusesStream;
    /** The thread that waits for commands from the shared stream; null if there is none. */
    private volatile Thread waiter;
    private volatile Runnable onArrival = () -> {};
    /** When the application last polled, or the time by which it will poll again. Read by the background poller. */
    private final AtomicLong polledUntilNs = new AtomicLong(System.nanoTime());
    /** Null until the first blocking poll. */
    private volatile Sleeper sleeper;
    /** Guarded by this object's monitor. */
    private boolean isClosed;

    // Changed by the thread that does the shared work.

    private volatile long connectionId = newConnectionId();
    /** The inbox for commands. This field and the next two are null if the connection has no subscription. */
    private volatile FrameInbox commands;
    private ControlledFrameHandler commandsReceiver;
    private CommandsStream commandsStream;
    private volatile int commandsStreamId;
    private volatile Arrivals arrivals;

    ClientConnection(final SharedChannels shared, final ClientIdentity identity, final LogRoute route)
    {
        this.shared = shared;
        this.identity = identity;
        this.route = route;
        links = new AeronMemberLinks(shared, route);
        waits = new WaitWatch(shared, route);
        renew();
    }

    /**
     * Opens a connection with dedicated channels. It keeps using these members even if the membership changes, and
     * connects during its first polls.
     */
    public static ClientConnection open(
        final TransportConfig config,
        final MemberAddresses members,
        final ClientIdentity identity,
        final String responseHost)
    {
        final SharedChannels channels =
            new SharedChannels(config, members, identity, responseHost, PollingThreads.ofClient(config));
        channels.directory().pin();
        return channels.newConnection();
    }

    /** Sets the inboxes for members' messages. The inbox for commands is null without subscriptions. */
    public void receiveWith(final ReplyInbox newRepliesInbox, final CommandsInbox newCommandsInbox)
    {
        repliesInbox = newRepliesInbox;
        commandsInbox = newCommandsInbox;
        if (commandsInbox != null && commands == null)
        {
            shared.openCommands(this);
        }
        renew();
    }

    /**
     * Opens the command stream of a subscription. Subscriptions to named logs share a stream, and leave most of the
     * shared work to other connections.
     */
    void openSubscriptionStream()
    {
        sharesCommands = route != null;
        skipsSharedWork = sharesCommands;
        reusesStream = !sharesCommands;
        shared.openCommands(this);
    }

    /** Selects a subscription's first member. A reused stream prefers the same member, whose end may be open. */
    long memberSeed()
    {
        return reusesStream ? commandsStreamId : seed;
    }

    FrameInbox commands()
    {
        return commands;
    }

    boolean sharesCommands()
    {
        return sharesCommands;
    }

    /** Does the shared work if it is overdue, so that a subscription does not wait for another thread to wake up. */
    int workIfOverdue(final long nowNs)
    {
        return shared.turns().claimForSubscriber(nowNs) ? workShared() : 0;
    }

    /** Does the shared work only, which is safe while another thread uses this connection. */
    int workShared()
    {
        return shared.work(this, SharedChannels.Phase.OPEN);
    }

    /** Transmits the queued frames, or wakes a thread that will. Needed by a connection that skips the shared work. */
    void flush()
    {
        if (shared.isDrivenByPolls() && (shared.isWorking() || workShared() == 0))
        {
            shared.pollers().wakeAll();
        }
    }

    /** Sets the thread to unpark when commands arrive on the shared stream; null for none. */
    void unparkOnArrival(final Thread thread)
    {
        waiter = thread;
    }

    /** Sets an action that also runs when commands arrive on the shared stream. */
    void runOnArrival(final Runnable action)
    {
        onArrival = action;
    }

    /** Rebuilds the encoders and adapters for the current connection id and channels. */
    private void renew()
    {
        openings = shared.openings();
        final long id = connectionId;
        location = route == null ? null : route.location();
        final ClientIdentity log = route == null ? identity : new ClientIdentity(identity.clusterId(), location.id());
        links.use(log, id, commandsStreamId, arrivals);
        chooseMembers();
        final ReplyAdapter repliesAdapter = new ReplyAdapter(log, id, repliesInbox);
        repliesHandler = (buffer, offset, length) ->
        {
            repliesAdapter.onFrame(buffer, offset, length);
            return true;
        };
        commandsHandler = commandsInbox == null ? null : new CommandsAdapter(log, id, commandsInbox)::onFrame;
    }

    private void chooseMembers()
    {
        final long nodes = shared.directory().members().members();
        links.useMembers(route == null ? nodes : nodes & location.replicas());
    }

    @SuppressWarnings("ReferenceEquality") // Each change creates a new instance.
    private void followRoute()
    {
        route.checkCluster(shared.directory().replacedBy());
        final LogRoute.Location current = route.location();
        if (current.id() != location.id())
        {
            renew();
            // Nothing was sent before the log's id was known, so the client need not reconnect.
            links.settle();
        }
        else if (current != location)
        {
            location = current;
            chooseMembers();
        }
    }

    /** Makes this connection skip the shared work. The same thread must poll another connection that does that work. */
    public ClientConnection withoutSharedWork()
    {
        skipsSharedWork = true;
        return this;
    }

    boolean hasFailed()
    {
        return route != null && route.hasFailed();
    }

    public void refuseIfFailed()
    {
        if (route != null)
        {
            route.refuseIfFailed();
        }
    }

    private static long newConnectionId()
    {
        long drawn = 0;
        while (drawn == 0)
        {
            drawn = RANDOM.nextLong();
        }
        return drawn;
    }

    /** Returns the links that send messages to the members; always the same instance. */
    public AeronMemberLinks links()
    {
        return links;
    }

    WaitWatch waits()
    {
        return waits;
    }

    /** The members that this connection uses; all nodes if it knows none of a named log's replicas. */
    MemberAddresses addresses()
    {
        final MemberAddresses nodes = shared.directory().members();
        final long replicas = route == null ? MemberSet.EMPTY : nodes.members() & route.replicas();
        if (replicas == MemberSet.EMPTY)
        {
            return nodes;
        }
        final List<MemberAddress> chosen = new ArrayList<>();
        for (int id = MemberSet.first(replicas); id != MemberSet.NOBODY; id = MemberSet.next(replicas, id))
        {
            chosen.add(nodes.address(id));
        }
        return MemberAddresses.of(chosen);
    }

    /** A random number, different for each client. */
    public long seed()
    {
        return seed;
    }

    /**
     * Does the shared work, unless it is left to another connection. Reopens the transport if the media driver has
     * dropped this client.
     *
     * @throws AgentTerminationException if an external media driver is not running.
     */
    public int work()
    {
        links.settle();
        final int workCount = !skipsSharedWork && (route == null || shared.turns().claim(this)) ? workShared() : 0;
        if (openings != shared.openings())
        {
            renew();
        }
        if (route != null)
        {
            followRoute();
        }
        return workCount;
    }

    /** As {@link #work}, while closing: does not open the transport again. */
    public int workWhileClosing()
    {
        links.settle();
        return shared.work(this, SharedChannels.Phase.CLOSING);
    }

    public int pollReplies()
    {
        return answers.poll(repliesHandler);
    }

    /** Passes the received commands and backup parts to the inbox. */
    public int pollCommands()
    {
        return commands.poll(commandsHandler);
    }

    /** Whether a frame of commands is waiting because the inbox declined it. */
    boolean hasBlockedCommands()
    {
        return commands.isBlocked();
    }

    /** Whether frames of commands have arrived that {@link #pollCommands} has not seen. */
    boolean hasNewCommands()
    {
        return commands.hasAdded();
    }

    /**
     * Registers an action that the background poller calls while the application does not poll. The action does the
     * work of a poll without calling a handler, and returns the work count. It runs while the poller holds {@code use}.
     */
    void pollInBackgroundWith(final UseLock use, final IntSupplier poll)
    {
        shared.backgroundPoller().add(this, use, poll);
    }

    /** Keeps the background poller off this connection until {@code timeNs}, because the application is polling it. */
    void markPolledUntil(final long timeNs)
    {
        polledUntilNs.setOpaque(timeNs);
    }

    /** Begins a wait for commands, which {@link #endWait} must end. Their arrival wakes the returned sleeper. */
    Sleeper beginWait()
    {
        shared.connections().onWaiting(1);
        return sleeper == null ? newSleeper() : sleeper;
    }

    private synchronized Sleeper newSleeper()
    {
        sleeper = isClosed ? new Sleeper() : shared.pollers().addUnlisted();
        return sleeper;
    }

    /** Wakes the thread that sleeps between {@link #beginWait} and {@link #endWait}. */
    void wake()
    {
        if (sleeper != null)
        {
            sleeper.wake();
        }
    }

    /** Ends the wait. This thread returns to the application, so another takes over watching the sockets. */
    void endWait()
    {
        sleeper.cancel();
        shared.connections().onWaiting(-1);
        shared.pollers().handOver();
    }

    /** Whether an arriving datagram ends a sleep. Otherwise the thread must wake periodically to poll. */
    boolean isWokenByDatagrams()
    {
        return shared.pollers().hasSockets();
    }

    /** Whether another thread does the shared work right now, or is next. */
    boolean isContended()
    {
        return shared.isWorking();
    }

    /** Sends requests that will not be retried, and so must not fail just because another thread is sending. */
    void sendNow(final Runnable requests)
    {
        VirtualThreads.runOnPlatform(() -> shared.channels().sendExclusively(requests));
    }

    /** Sends the last requests before closing, and then notifies the members that this client is leaving. */
    void disconnect(final Members members, final Runnable lastRequests)
    {
        try
        {
            lastRequests.run();
            sendNow(members::disconnect);
            workWhileClosing();
        }
        catch (final AgentTerminationException ex)
        {
            // The media driver has already dropped this client. The members expire its connection and session, and a
            // named subscription later rereads what was not saved.
        }
    }

    @Override
    public void close()
    {
        synchronized (this)
        {
            isClosed = true;
            LockSupport.unpark(waiter);
            if (sleeper != null)
            {
                shared.pollers().remove(sleeper);
                sleeper.wake();
            }
        }
        shared.remove(this);
    }

    // Called by the background poller.

    long polledUntilNs()
    {
        return polledUntilNs.getOpaque();
    }

    boolean hasNewAnswers()
    {
        return answers.hasAdded();
    }

    // Called by the thread that does the shared work.

    long connectionId()
    {
        return connectionId;
    }

    void onReply(final DirectBuffer buffer, final int offset, final int length)
    {
        // The response is dropped if the inbox is full.
        answers.add(buffer, offset, length);
    }

    void onSharedCommands(final DirectBuffer buffer, final int offset, final int length)
    {
        if (sharesCommands && commands != null && commands.add(buffer, offset, length))
        {
            LockSupport.unpark(waiter);
            onArrival.run();
        }
    }

    /** Picks a new id after the channels were reopened, because members associate the old id with the old channels. */
    void renewId()
    {
        connectionId = newConnectionId();
    }

    void openCommandsAgain(final OpenChannels channels)
    {
        if (commands != null)
        {
            openCommands(channels);
        }
    }

    void openCommands(final OpenChannels channels)
    {
        if (commands == null)
        {
            final FrameInbox inbox = new FrameInbox(sharesCommands ? MAX_SHARED_COMMANDS_LENGTH : MAX_COMMANDS_LENGTH);
            commandsReceiver = inbox::add;
            commands = inbox;
        }
        if (channels.isOpen() && sharesCommands)
        {
            receiveOn(shared.connections().openShared());
        }
        else if (channels.isOpen())
        {
            commandsStream =
                reusesStream && !channels.spares.isEmpty() ? channels.spares.take() : channels.openCommands();
            receiveOn(commandsStream);
        }
    }

    private void receiveOn(final CommandsStream stream)
    {
        commandsStreamId = stream.streamId();
        arrivals = stream.arrivals();
    }

    /** As {@link #closeCommands}, but a subscription leaves its stream to the next one. */
    void releaseCommands(final SpareStreams spares)
    {
        if (reusesStream && commandsStream != null)
        {
            spares.add(commandsStream);
            commandsStream = null;
        }
        closeCommands();
    }

    void closeCommands()
    {
        final CommandsStream open = commandsStream;
        commandsStream = null;
        CloseHelper.close(open);
    }

    int receiveCommands(final int fragmentLimit)
    {
        final int received = commandsStream == null ? 0 : commandsStream.poll(commandsReceiver, fragmentLimit);
        if (received > 0 && sleeper != null)
        {
            sleeper.wake();
        }
        return received;
    }

    boolean isWaiting()
    {
        return sleeper != null && sleeper.isPrepared();
    }
}

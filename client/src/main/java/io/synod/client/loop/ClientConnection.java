// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.List;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import io.synod.client.MemberLinks;
import io.synod.protocol.MemberSet;
import io.synod.transport.CountedFrames;
import io.synod.transport.aeron.CommandChannel;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.CommandsAdapter;
import io.synod.transport.client.CommandsInbox;
import io.synod.transport.client.ReplyAdapter;
import io.synod.transport.client.ReplyInbox;

/**
 * The connection of one {@link LoopTask} to all members of a log. It has a connection id and, if it subscribes, a
 * stream of commands. It shares everything else with the loop's other connections. Only the loop may use it.
 */
public final class ClientConnection
{
    /** Where a connection receives commands. */
    public enum Stream
    {
        /** The one stream of all subscriptions that grant credit. */
        SHARED,
        /** A dedicated stream, which comes from the {@link SpareStreams} and returns to them. */
        REUSED,
        DEDICATED
    }

    /** Flow control keeps the backlog far smaller. Further frames are dropped, and the subscription asks again. */
    private static final int MAX_BACKLOG = 4 * Demultiplexer.MAX_WINDOW;

    final ClientLoop loop;
    final LoopTask task;
    final WaitWatch waits;

    /** The route and the location are null for the main log. */
    private final LogRoute route;
    private LogRoute.Location location;
    private final ConnectionLinks links;
    private final ControlledFrameHandler commandsHandler = this::onCommands;
    private long seed;
    private long connectionId;
    private ReplyInbox repliesInbox;
    private ReplyAdapter replies;
    private boolean hasHeard;

    // These are null without a stream of commands. The stream is also null while the channels are closed.
    private CommandsInbox commandsInbox;
    private CommandsAdapter commands;
    private Stream kind;
    private CommandChannel stream;
    /** The frames from the shared stream that the inbox has not taken yet. */
    private RecordRing backlog;
    private boolean isPaused;
    /** When a frame from the shared stream has last led to a visit. */
    private long frameNs = Long.MIN_VALUE / 2;

    ClientConnection(final ClientLoop loop, final LoopTask task, final LogRoute route)
    {
        this.loop = loop;
        this.task = task;
        this.route = route;
        links = new ConnectionLinks(loop, route);
        waits = new WaitWatch(loop, route);
        seed = draw();
        connectionId = draw();
        rebuild();
    }

    private long draw()
    {
        long drawn = 0;
        while (drawn == 0)
        {
            drawn = loop.environment.random().getAsLong();
        }
        return drawn;
    }

    /** Returns the links that send messages to the members; always the same instance. */
    public MemberLinks links()
    {
        return links;
    }

    /** A random number, different for each connection, except that it stays with a reused stream. */
    public long seed()
    {
        return seed;
    }

    long connectionId()
    {
        return connectionId;
    }

    /** Adds a stream of commands. Call this before {@link #receiveWith}. */
    public void openCommands(final Stream newKind)
    {
        kind = newKind;
        if (kind == Stream.SHARED)
        {
            loop.connections.countShared(1);
            backlog = new RecordRing();
        }
        openStream();
    }

    private void openStream()
    {
        if (kind == null || !loop.channels.isOpen())
        {
            return;
        }
        if (kind == Stream.SHARED)
        {
            stream = loop.connections.openShared();
            return;
        }
        if (kind == Stream.REUSED && !loop.connections.spares.isEmpty())
        {
            final SpareStreams.Spare spare = loop.connections.spares.take();
            stream = spare.stream();
            seed = spare.memberSeed();
        }
        else
        {
            stream = loop.channels.openCommands();
        }
        loop.connections.watch(this, stream);
    }

    /** Sets the inboxes for members' messages. The inbox for commands is null without a stream of commands. */
    public void receiveWith(final ReplyInbox newRepliesInbox, final CommandsInbox newCommandsInbox)
    {
        repliesInbox = newRepliesInbox;
        commandsInbox = newCommandsInbox;
        rebuild();
    }

    /** Picks a new id after the channels were opened, because members associate the old id with the old channels. */
    void renew()
    {
        loop.connections.remove(this);
        connectionId = draw();
        loop.connections.add(this);
        if (backlog != null)
        {
            backlog = new RecordRing();
        }
        openStream();
        rebuild();
    }

    /** Rebuilds the encoders and adapters for the current connection id and stream. */
    private void rebuild()
    {
        location = route == null ? null : route.location();
        final ClientIdentity log =
            route == null ? loop.identity : new ClientIdentity(loop.identity.clusterId(), location.id());
        links.use(log, connectionId, stream);
        chooseMembers();
        replies = new ReplyAdapter(log, connectionId, repliesInbox);
        commands = commandsInbox == null ? null : new CommandsAdapter(log, connectionId, commandsInbox);
    }

    List<CountedFrames> adapters()
    {
        return commands == null ? List.of(replies) : List.of(replies, commands);
    }

    private void chooseMembers()
    {
        final long nodes = loop.directory.members().members();
        links.useMembers(route == null ? nodes : nodes & location.replicas());
    }

    /** Applies the changes of a named log's route, and throws if the route has failed. */
    @SuppressWarnings("ReferenceEquality") // Each change creates a new instance.
    void followRoute()
    {
        if (route == null)
        {
            return;
        }
        route.checkCluster(loop.replacedBy());
        route.refuseIfFailed();
        final LogRoute.Location current = route.location();
        if (current.id() != location.id())
        {
            rebuild();
        }
        else if (current != location)
        {
            location = current;
            chooseMembers();
        }
    }

    /** The members that this connection uses; all nodes if it knows none of a named log's replicas. */
    MemberAddresses addresses()
    {
        final MemberAddresses nodes = loop.directory.members();
        final long replicas = route == null ? MemberSet.EMPTY : nodes.members() & route.replicas();
        return replicas == MemberSet.EMPTY ? nodes :
            MemberAddresses.of(nodes.stream().filter(node -> MemberSet.contains(replicas, node.memberId())).toList());
    }

    void onReply(final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            if (beginFrame())
            {
                hasHeard = true;
                replies.onFrame(buffer, offset, length);
            }
        }
        catch (final Throwable ex)
        {
            task.thrown = ex;
        }
    }

    private boolean beginFrame()
    {
        loop.schedule.markReady(task);
        task.onTime(loop.nowNs);
        return task.thrown == null;
    }

    /** Whether a response has arrived since the last call. */
    boolean takeHeard()
    {
        final boolean result = hasHeard;
        hasHeard = false;
        return result;
    }

    /** Returns false if the inbox has declined the frame, and must get it again. */
    private boolean onCommands(final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            task.onTime(loop.nowNs);
            if (task.thrown == null && !commands.onFrame(buffer, offset, length))
            {
                return false;
            }
        }
        catch (final OutOfMemoryError ex)
        {
            // The frame is dropped. A subscription notices the gap, and asks again.
        }
        catch (final Throwable ex)
        {
            task.thrown = ex;
        }
        loop.schedule.markReady(task);
        return true;
    }

    void onSharedCommands(final DirectBuffer buffer, final int offset, final int length)
    {
        if (backlog == null || backlog.isEmpty() && onCommands(buffer, offset, length))
        {
            frameNs = loop.nowNs;
            return;
        }
        if (backlog.waitingBytes() < MAX_BACKLOG)
        {
            final int at = backlog.claim(0, length);
            backlog.claimed().putBytes(at, buffer, offset, length);
            backlog.publish();
        }
        else
        {
            commandsInbox.onOverflow();
        }
    }

    /** Whether the last frame on the shared stream is about as recent as a keep-alive must be. */
    boolean hasRecentFrame()
    {
        return loop.nowNs - frameNs < loop.times().keepAliveIntervalNs() * 5 / 4;
    }

    /** Leaves further frames in a dedicated stream, which applies back pressure to the member. */
    public void pauseCommands()
    {
        isPaused = true;
    }

    public void resumeCommands()
    {
        isPaused = false;
    }

    /** Passes the commands and backup parts that are waiting to the inbox, and returns their number. */
    public int pollCommands()
    {
        if (backlog == null)
        {
            return stream == null || isPaused ? 0 : stream.poll(commandsHandler, Demultiplexer.FRAGMENT_LIMIT);
        }
        int frames = 0;
        while (backlog.hasNext() && onCommands(backlog.buffer(), backlog.offset(), backlog.length()))
        {
            backlog.next();
            frames++;
        }
        backlog.release();
        backlog.trimIfIdle(loop.nowNs);
        return frames;
    }

    void closeCommands()
    {
        if (stream != null && kind != Stream.SHARED)
        {
            CloseHelper.quietClose(stream);
        }
        stream = null;
        links.forgetStream();
    }

    /** Removes the connection from the loop, without notifying the members. */
    public void close()
    {
        task.connection = null;
        loop.connections.remove(this);
        if (kind == Stream.SHARED)
        {
            loop.connections.countShared(-1);
        }
        if (kind == Stream.REUSED && stream != null)
        {
            stream.notifyArrivals(() -> {});
            loop.connections.spares.add(new SpareStreams.Spare(stream, seed, loop.nowNs));
            stream = null;
        }
        closeCommands();
        if (loop.connections.count() == 0)
        {
            loop.directory.forget();
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;

import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

import io.synod.feed.FeedTable;
import io.synod.feed.Selection;
import io.synod.feed.TimeSearch;
import io.synod.member.config.MemberConfig;
import io.synod.retention.BackupSender;
import io.synod.server.Feeds;
import io.synod.server.LogScope;
import io.synod.server.NodeClients;
import io.synod.server.ResponseLinks;
import io.synod.server.RightsCheck;
import io.synod.server.Sender;
import io.synod.server.Senders;
import io.synod.session.Claimant;
import io.synod.transport.aeron.ClientStreams;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.CommandsEncoder;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.ReplyEncoder;
import io.synod.transport.client.ReplyOutbox;
import io.synod.transport.client.RequestInbox;

/**
 * Manages a member's Aeron streams to its clients. Each connection has a response stream, on which the replica thread
 * sends. On a client's first subscription, the replica thread also opens a command stream. From then on only the feeder
 * uses that stream, until the feeder hands it back to be closed.
 */
public final class AeronResponseLinks implements ResponseLinks, Feeds, AutoCloseable
{
    /** A task for the feeder thread. */
    @FunctionalInterface
    public interface Order
    {
        void run(FeedTable feeds, BackupSender backups);
    }

    /** The streams of one connection. */
    private static final class Link
    {
        private final ReplyStreams.Shared answers;
        private final String channel;
        private final int commandsStreamId;
        /** The id of the credentials that opened the connection; see {@link Sender#owner}. */
        private final long owner;
        private final int version;
        private ReplyStreams.Shared commands;
        private CommandsEncoder commandsOutbox;
        private boolean hasBackupHold;

        private Link(
            final ReplyStreams.Shared answers, final String channel, final int commandsStreamId, final long owner,
            final int version)
        {
            this.version = version;
            this.owner = owner;
            this.answers = answers;
            this.channel = channel;
            this.commandsStreamId = commandsStreamId;
        }
    }

    private final ClientStreams ingress;
    private final TransportConfig config;
    private final ClientIdentity identity;
    private final int memberId;
    private final int answerPartLength;
    private final NanoClock clock;
    private final Long2ObjectHashMap<Link> links = new Long2ObjectHashMap<>();
    private final ReplyStreams replies;
    private final ReplyStreams commands;
    private final Senders senders;
    private final NodeClients clients;
    private final LogScope scope;
    private Runnable onClose = () -> {};
    private final List<ReplyStreams.Shared> leaving = new ArrayList<>();
    /** Polled only by the feeder thread. */
    public final Queue<Order> orders = new ConcurrentLinkedQueue<>();
    /** Searches of the log by timestamp, which the feeder thread runs; at most one per connection. */
    public final Queue<TimeSearch> searches = new ConcurrentLinkedQueue<>();
    /** The feeder thread, which sleeps while it has no orders and nothing to send. */
    public final Sleeper feeder;
    /** Held by the thread that sends on command streams. Named logs share their streams, and so this lock. */
    public final ReentrantLock feederTurn;
    /** The command streams that the feeder has handed back. */
    private final Queue<ReplyStreams.Shared> forgotten = new ConcurrentLinkedQueue<>();
    public final Audit audit;

    public AeronResponseLinks(final MemberWiring wiring, final MemberConfig member)
    {
        ingress = wiring.streams().ingress();
        replies = wiring.streams().replies;
        commands = wiring.streams().commands;
        senders = wiring.streams().senders;
        clients = wiring.streams().clients;
        scope = wiring.scope();
        audit = wiring.streams().audit;
        feeder = wiring.feeder();
        config = member.transport();
        identity = member.identity();
        memberId = member.memberId();
        feederTurn = isNamedLog() ? wiring.streams().namedFeederTurn : new ReentrantLock();
        answerPartLength = member.tuning().mailbox().answer();
        clock = member.environment();
    }

    /** Wraps an inbox with access control, if there is a key file. */
    public RequestInbox checked(
        final RequestInbox inbox, final LongUnaryOperator sessionOwners, final RightsCheck.Authorizer authorizer)
    {
        return !config.hasCredentials() ? inbox : new RightsCheck(inbox, scope, this::sender,
            new RightsCheck.Owners(this::ownerOf, sessionOwners), authorizer,
            line -> audit.orders.write(line, clock.nanoTime()), line -> audit.refusals.write(line, clock.nanoTime()));
    }

    private Sender sender()
    {
        return senders.of(ingress.sender());
    }

    private long ownerOf(final long connectionId)
    {
        final Link link = links.get(connectionId);
        return link == null ? 0 : link.owner;
    }

    /** The owner id of the current request's sender; 0 without a key file. */
    public long owner()
    {
        return !config.hasCredentials() ? 0 : sender().owner();
    }

    /**
     * The sender of the current request, as an owner of named subscriptions. A client without credentials is anonymous,
     * and the names that it uses get no owner. So it can keep using them when it later gets credentials.
     */
    public Claimant claimant()
    {
        return ingress.isOpen() && ingress.sender().isMember() ? Claimant.ANONYMOUS : sender().claimant(scope);
    }

    /** Whether the sender of the current request may see everything that is stored. */
    public boolean mayReadLog()
    {
        return scope.mayReadLog(ingress.sender());
    }

    /** Whether the credentials of the current request grant access to a named log. */
    public boolean reaches(final String logName)
    {
        return ingress.sender().reaches(logName);
    }

    /** Whether the sender of the current request may see this note in a status response. */
    public boolean maySee(final LogNote note)
    {
        return sender().maySee(note);
    }

    /** The sender's name in the key file; empty for members, and without a key file. */
    public String client()
    {
        return !config.hasCredentials() ? "" : ingress.sender().name();
    }

    @Override
    public ReplyOutbox open(
        final long connectionId, final int repliesStreamId, final int commandsStreamId, final String channel,
        final int version)
    {
        final ReplyStreams.Shared answers = replies.join(owner(), channel, repliesStreamId);
        if (answers == null)
        {
            return null;
        }
        links.put(connectionId, new Link(answers, channel, commandsStreamId, owner(), version));
        return new ReplyEncoder(identity, memberId, connectionId, answers.stream, answerPartLength).speaking(version);
    }

    @Override
    public boolean isNamedLog()
    {
        return identity.groupId() != 0;
    }

    @Override
    public NodeClients clients()
    {
        return clients;
    }

    @Override
    public void onClose(final Runnable action)
    {
        onClose = action;
    }

    @Override
    public boolean isFailed(final long connectionId)
    {
        return links.get(connectionId).answers.stream.isFailed();
    }

    @Override
    public void close(final long connectionId)
    {
        final Link link = links.remove(connectionId);
        if (link != null)
        {
            replies.leave(link.answers);
            takeFromFeeder(connectionId, link);
            if (link.hasBackupHold)
            {
                order((feeds, backups) -> backups.forget(connectionId));
            }
        }
    }

    /** Asks the feeder to hand back the command stream, which is then closed. */
    private void takeFromFeeder(final long connectionId, final Link link)
    {
        if (link.commands != null)
        {
            final ReplyStreams.Shared stream = link.commands;
            leaving.add(stream);
            order((feeds, backups) ->
            {
                feeds.forget(connectionId);
                backups.forget(connectionId);
                forgotten.add(stream);
            });
            link.commands = null;
        }
    }

    @Override
    public void subscribe(
        final long connectionId, final long subscriptionId, final long fromSequence, final Selection selection)
    {
        final CommandsEncoder outbox = commandsOutbox(connectionId);
        if (outbox != null)
        {
            order((feeds, backups) -> feeds.subscribe(connectionId, outbox, subscriptionId, fromSequence, selection));
        }
    }

    @Override
    public void credit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        order((feeds, backups) -> feeds.credit(connectionId, subscriptionId, byteLimit));
    }

    @Override
    public void search(final TimeSearch search)
    {
        searches.add(search);
        feeder.wake();
    }

    @Override
    public void backUp(
        final long connectionId, final BackupKind kind, final long backupId, final long leastSlot,
        final long bytesPerSecond)
    {
        if (kind == BackupKind.HOLD)
        {
            hold(connectionId);
            return;
        }
        final CommandsEncoder outbox = commandsOutbox(connectionId);
        if (outbox != null)
        {
            order((feeds, backups) -> backups.start(connectionId, outbox, kind, backupId, leastSlot, bytesPerSecond));
        }
    }

    private void hold(final long connectionId)
    {
        final Link link = links.get(connectionId);
        if (link != null && !link.hasBackupHold)
        {
            link.hasBackupHold = true;
            order((feeds, backups) -> backups.hold(connectionId));
        }
    }

    /** Returns the outbox of a client's command stream, opening it if needed; null if it cannot be opened now. */
    private CommandsEncoder commandsOutbox(final long connectionId)
    {
        final Link link = links.get(connectionId);
        if (link == null)
        {
            return null;
        }
        if (link.commands != null && link.commands.stream.isFailed())
        {
            takeFromFeeder(connectionId, link);
        }
        if (link.commands == null)
        {
            link.commands = isNamedLog() ? commands.join(link.owner, link.channel, link.commandsStreamId) :
                commands.joinMain(link.owner, link.channel, link.commandsStreamId);
            if (link.commands == null)
            {
                return null;
            }
            link.commandsOutbox = new CommandsEncoder(identity, memberId, connectionId, link.commands.shares.newShare())
                .speaking(link.version);
        }
        return link.commandsOutbox;
    }

    @Override
    public void unsubscribe(final long connectionId, final long subscriptionId)
    {
        order((feeds, backups) -> feeds.unsubscribe(connectionId, subscriptionId));
    }

    /** Leaves the streams that the feeder has given back. The main log also closes the node's unused streams. */
    public int work()
    {
        if (!isNamedLog())
        {
            replies.closeUnused();
            commands.closeUnused();
        }
        int workCount = 0;
        for (ReplyStreams.Shared gone = forgotten.poll(); gone != null; gone = forgotten.poll())
        {
            leaving.remove(gone);
            commands.leave(gone);
            workCount++;
        }
        return workCount;
    }

    private void order(final Order order)
    {
        orders.add(order);
        feeder.wake();
    }

    /** Call this only when the feeder's thread has ended. */
    @Override
    public void close()
    {
        onClose.run();
        onClose = () -> {};
        links.forEach((final Long connectionId, final Link link) ->
        {
            replies.leave(link.answers);
            if (link.commands != null)
            {
                commands.leave(link.commands);
            }
        });
        leaving.forEach(commands::leave);
        links.clear();
        leaving.clear();
    }
}

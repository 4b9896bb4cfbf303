// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import io.synod.desk.DeskConfig;
import io.synod.feed.EntryReader;
import io.synod.feed.FeedTable;
import io.synod.feed.TimeSearch;
import io.synod.journal.Durability;
import io.synod.memory.MemoryRecord;
import io.synod.port.Journal;
import io.synod.protocol.Entry;
import io.synod.replica.Replica;
import io.synod.retention.SnapshotSource;
import io.synod.server.ClientService;
import io.synod.server.Feeds;
import io.synod.server.MemberServices;
import io.synod.server.ResponseLinks;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.client.CommandsEncoder;
import io.synod.transport.client.MachineReplies;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.ReplyEncoder;
import io.synod.transport.client.ReplyOutbox;
import io.synod.transport.client.RequestAdapter;

/**
 * The client-facing side of a member: its ends of the client links, and a service and a feed table that are created at
 * each start and driven as in a node's duty cycle.
 */
final class SimClientService implements ResponseLinks, Feeds
{
    private final int memberId;
    private final SimOptions options;
    private final DeskConfig config;
    private final Runnable wake;
    private final List<SimLink> links = new ArrayList<>();
    private final Long2ObjectHashMap<SimLink.Way> ways = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<CommandsEncoder> outboxes = new Long2ObjectHashMap<>();
    private Replica replica;
    private ExpiryWatch expiry;
    private ClientService service;
    private FeedTable feeds;
    private Entries entries;
    private long formation;
    private RequestAdapter requests;
    private final MachineSource application;
    private final SimRandom random;
    /** The longest reply that is sent whole. In every fourth run, almost all replies are split into parts. */
    private final int maxWholeReply;
    private final boolean isNamedLog;
    /** Null without a state machine. */
    private SimHost host;
    /** The bytes in the bodies of all requests that clients have sent to this member. */
    long requestBytes;

    /**
     * Creates the service of a member that has not started yet. It hosts the application's state machine, unless
     * {@code application} is null. {@code wake} schedules a step of the member.
     */
    SimClientService(
        final int memberId,
        final SimOptions options,
        final MachineSource application,
        final boolean isNamedLog,
        final Runnable wake)
    {
        this.isNamedLog = isNamedLog;
        this.memberId = memberId;
        this.application = application;
        random = new SimRandom(options.seed(), "host" + memberId);
        maxWholeReply = new SimRandom(options.seed(), "answers").pick(
            3, 64, MachineReplies.MAX_PART_LENGTH, MachineReplies.MAX_PART_LENGTH);
        this.options = options;
        this.wake = wake;
        config = new DeskConfig(
            options.disks().durability() == Durability.FLUSHED ? 1 : 2,
            options.clients().sessionTimeoutNs(),
            options.clients().maxConnections(),
            options.limits().maxCommandLength(),
            options.limits().rememberedRequests());
    }

    void attach(final SimLink link)
    {
        links.removeIf(old -> !old.isClientThere() && !ways.containsKey(old.connectionId));
        links.add(link);
    }

    void onStart(
        final Replica newReplica, final Journal journal, final SnapshotStore store, final SimPeers peers,
        final SimClock clock)
    {
        replica = newReplica;
        entries = new Entries(journal, replica);
        host = application == null ? null :
            new SimHost(application, replica, entries, store, options, random, clock,
                maxWholeReply);
        expiry = new ExpiryWatch(memberId, options.clients().sessionTimeoutNs());
        service = new ClientService(replica, config, this, this, host == null ? new WithoutMachine() : host);
        service.formation(formation);
        if (host != null)
        {
            host.serve(service, peers, clock);
        }
        requests = new RequestAdapter(SimLink.IDENTITY, memberId, service);
        feeds = new FeedTable(
            entries, options.clients().maxPartLength(), options.timing().heartbeatIntervalNs(), isNamedLog);
        links.forEach(SimLink::onMemberStart);
    }

    private final class WithoutMachine implements MemberServices
    {
        @Override
        public void fill(final MemberStatus status)
        {
            status.sessions = 0;
            status.durability = config.durability();
        }

        @Override
        public long sessionOwner()
        {
            return SimOwners.hasCredentials(options) ? Long.MAX_VALUE - memberId : 0;
        }
    }

    /** The member's journal, for subscriptions. */
    private record Entries(Journal journal, Replica replica) implements EntryReader
    {
        @Override
        public boolean read(final long slot, final Entry into)
        {
            return journal.read(slot, into);
        }

        @Override
        public long firstSlotKept()
        {
            return journal.firstSlotKept();
        }

        @Override
        public long firstSequenceKept()
        {
            return journal.firstSlotKept() > replica.decidedThrough() ? replica.decidedSequence() + 1 : 1;
        }
    }

    void onCrash()
    {
        if (application != null)
        {
            application.onCrash(memberId);
        }
        host = null;
        service = null;
        expiry = null;
        feeds = null;
        ways.clear();
        outboxes.clear();
        links.forEach(SimLink::onMemberCrash);
    }

    /** Sets the cluster formation that the member reports after its next start. */
    void formation(final long newFormation)
    {
        formation = newFormation;
    }

    /** The member's decided log. Valid only while the member is running. */
    EntryReader log()
    {
        return entries;
    }

    boolean isAlive()
    {
        return service != null;
    }

    void wake()
    {
        wake.run();
    }

    /** Passes the requests that have arrived to the service. */
    void poll()
    {
        for (int i = 0; i < links.size(); i++)
        {
            links.get(i).pollRequests(requests);
        }
    }

    void onTaken(final DirectBuffer frame)
    {
        expiry.onFrame(frame);
    }

    void onAppend(final MemoryRecord record)
    {
        if (expiry != null)
        {
            expiry.onAppend(record);
        }
    }

    /** Called before the replica's duty cycle. */
    void begin(final long nowNs)
    {
        if (host != null)
        {
            host.begin(nowNs);
        }
    }

    /** Handles a frame with digests of a peer's state. */
    void onDigests(final DirectBuffer frame, final int length)
    {
        if (host != null)
        {
            host.onFrame(frame, length);
        }
    }

    /** Sends pending responses to clients. Called after the replica has done its work. */
    int work(final long nowNs)
    {
        expiry.onWork(replica, nowNs);
        if (host != null)
        {
            host.work(nowNs);
        }
        final int workCount = service.work(nowNs) + feeds.work(replica.decidedThrough(), nowNs);
        return host == null ? workCount : workCount + host.apply(nowNs);
    }

    /** How long the member may sleep. In a real node, a separate thread serves the feeds. */
    long restNs()
    {
        return feeds.feedCount() > 0 ? 0 : Math.min(service.restNs(), host == null ? Long.MAX_VALUE : host.restNs());
    }

    /** Null without a state machine. */
    SnapshotSource hostedSnapshots()
    {
        return host == null ? null : host.snapshots();
    }

    /** Whether the hosted state machine, if any, has applied all that this member knows to be decided. */
    boolean hasAppliedAll()
    {
        return host == null || host.isAtEnd();
    }

    @Override
    public ReplyOutbox open(
        final long connectionId, final int repliesStreamId, final int commandsStreamId, final String responseChannel)
    {
        for (final SimLink link : links)
        {
            if (link.connectionId == connectionId)
            {
                final SimLink.Way way = link.new Way();
                final CommandsEncoder commands =
                    new CommandsEncoder(SimLink.IDENTITY, memberId, connectionId, way::sendCommands);
                ways.put(connectionId, way);
                outboxes.put(connectionId, commands);
                return new ReplyEncoder(
                    SimLink.IDENTITY, memberId, connectionId, way::sendAnswer, maxWholeReply);
            }
        }
        return null;
    }

    @Override
    public boolean isNamedLog()
    {
        return isNamedLog;
    }

    @Override
    public boolean isFailed(final long connectionId)
    {
        return false;
    }

    @Override
    public void close(final long connectionId)
    {
        feeds.forget(connectionId);
        outboxes.remove(connectionId);
        ways.remove(connectionId).close();
    }

    @Override
    public void subscribe(final long connectionId, final long subscriptionId, final long fromSequence)
    {
        feeds.subscribe(connectionId, outboxes.get(connectionId), subscriptionId, fromSequence);
    }

    @Override
    public void credit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        feeds.credit(connectionId, subscriptionId, byteLimit);
    }

    @Override
    public void search(final TimeSearch search)
    {
        search.run(entries, replica.decidedThrough());
    }

    @Override
    public void unsubscribe(final long connectionId, final long subscriptionId)
    {
        feeds.unsubscribe(connectionId, subscriptionId);
    }

    @Override
    public void backUp(final long connectionId, final long backupId, final long leastSlot, final long bytesPerSecond)
    {
        throw new IllegalStateException("no simulated client asks for a backup");
    }

    int connectionCount()
    {
        return service.connectionCount();
    }

    int feedCount()
    {
        return feeds.feedCount();
    }
}

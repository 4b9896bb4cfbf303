// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import io.synod.applier.MachineHealth;
import io.synod.desk.DeskConfig;
import io.synod.feed.EntryReader;
import io.synod.feed.FeedTable;
import io.synod.feed.TimeSearch;
import io.synod.journal.Durability;
import io.synod.memory.MemoryRecord;
import io.synod.protocol.Entry;
import io.synod.replica.Replica;
import io.synod.retention.SnapshotSource;
import io.synod.server.ClientService;
import io.synod.server.Feeds;
import io.synod.server.MemberServices;
import io.synod.server.ResponseLinks;
import io.synod.transport.PeerIdentity;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.CommandsEncoder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.ReplyEncoder;
import io.synod.transport.client.ReplyOutbox;
import io.synod.transport.client.RequestAdapter;

/**
 * The client-facing side of a simulated member. It contains the member's ends of the client links, the production
 * {@link ClientService}, and the {@link FeedTable}, which serves subscriptions. The service and the table are created
 * each time the member starts, and are called as in a real node's duty cycle.
 */
final class SimClientService implements ResponseLinks, Feeds
{
    private final SimCluster cluster;
    private final int memberId;
    private final SimOptions options;
    private final DeskConfig config;
    private final List<SimLink> links = new ArrayList<>();
    private final Long2ObjectHashMap<SimLink.Responses> responsesOf = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<CommandsEncoder> outboxes = new Long2ObjectHashMap<>();
    private Replica replica;
    private ExpiryWatch expiry;
    private ClientService service;
    private FeedTable feeds;
    private Entries entries;
    private RequestAdapter requests;
    private final SimRandom random;
    /** The longest reply that is sent whole. In every fourth run, almost all replies are split into parts. */
    private final int maxWholeAnswer;
    /** Null without a state machine. */
    private SimApplier applier;
    /** The bytes in the bodies of all requests that clients have sent to this member. */
    long requestBytes;

    SimClientService(final SimCluster cluster, final int memberId)
    {
        this.cluster = cluster;
        this.memberId = memberId;
        options = cluster.options;
        random = new SimRandom(options.seed(), "host" + memberId);
        maxWholeAnswer = new SimRandom(options.seed(), "answers").pick(
            3, 64, AnswerLimits.MAX_PART_LENGTH, AnswerLimits.MAX_PART_LENGTH);
        config = new DeskConfig(
            options.disks().durability() == Durability.FLUSHED ? 1 : 2,
            options.clients().sessionTimeoutNs(),
            options.clients().maxConnections(),
            options.limits().maxCommandLength(),
            options.limits().rememberedRequests());
    }

    void attach(final SimLink link)
    {
        links.removeIf(old -> !old.isClientThere() && !responsesOf.containsKey(old.connectionId));
        links.add(link);
    }

    void onStart(final SimMember member, final SimJournal journal, final PeerIdentity identity)
    {
        replica = member.replica();
        entries = new Entries(journal, replica);
        applier = cluster.application == null ? null :
            new SimApplier(member, cluster.application, entries, random, maxWholeAnswer);
        expiry = new ExpiryWatch(memberId, options.clients().sessionTimeoutNs());
        service = new ClientService(replica, config, this, this, applier == null ? new WithoutMachine() : applier);
        service.formation(cluster.formation);
        if (applier != null)
        {
            applier.serve(member, service, identity);
        }
        requests = new RequestAdapter(SimLink.IDENTITY, memberId, service);
        feeds = new FeedTable(
            entries, options.clients().maxPartLength(), options.timing().heartbeatIntervalNs(), isNamedLog());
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
        public boolean hasWideWindows()
        {
            return true;
        }

        @Override
        public long sessionOwner()
        {
            return SimOwners.hasCredentials(options) ? Long.MAX_VALUE - memberId : 0;
        }
    }

    /** The member's journal, for subscriptions. */
    private record Entries(SimJournal journal, Replica replica) implements EntryReader
    {
        @Override
        public boolean read(final long slot, final Entry into)
        {
            return journal.readDecided(slot, into);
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
        if (cluster.application != null)
        {
            cluster.application.onCrash(memberId);
        }
        applier = null;
        service = null;
        expiry = null;
        feeds = null;
        responsesOf.clear();
        outboxes.clear();
        links.forEach(SimLink::onMemberCrash);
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
        cluster.member(memberId).input(this::poll);
    }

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
        if (applier != null)
        {
            applier.begin(nowNs);
        }
    }

    void onDigests(final DirectBuffer frame, final int length)
    {
        if (applier != null)
        {
            applier.onFrame(frame, length);
        }
    }

    /** Sends pending responses to clients. Called after the replica has done its work. */
    int work(final long nowNs)
    {
        expiry.onWork(replica, nowNs);
        if (applier != null)
        {
            applier.work(nowNs);
        }
        final int workCount = service.work(nowNs) + feeds.work(replica.decidedThrough(), nowNs);
        return applier == null ? workCount : workCount + applier.apply(nowNs);
    }

    /**
     * How long the member may sleep. It stays awake while it has subscriptions, although a real node would serve them
     * on a separate thread.
     */
    long restNs()
    {
        return feeds.feedCount() > 0 ? 0 :
            Math.min(service.restNs(), applier == null ? Long.MAX_VALUE : applier.restNs());
    }

    /** Null without a state machine. */
    SnapshotSource machineSnapshots()
    {
        return applier == null ? null : applier.snapshots();
    }

    /** Valid only while a member with a state machine is running. */
    MachineHealth machineHealth()
    {
        return applier.health();
    }

    /** Passes on an operator's request to activate new versions. The member must have a state machine. */
    void activateVersions()
    {
        applier.activateVersions();
    }

    boolean hasAppliedAll()
    {
        return applier == null || applier.isAtEnd();
    }

    @Override
    public ReplyOutbox open(
        final long connectionId, final int repliesStreamId, final int commandsStreamId, final String responseChannel)
    {
        for (final SimLink link : links)
        {
            if (link.connectionId == connectionId)
            {
                final SimLink.Responses responses = link.new Responses();
                final CommandsEncoder commands =
                    new CommandsEncoder(SimLink.IDENTITY, memberId, connectionId, responses::sendCommands);
                responsesOf.put(connectionId, responses);
                outboxes.put(connectionId, commands);
                return new ReplyEncoder(
                    SimLink.IDENTITY, memberId, connectionId, responses::sendAnswer, maxWholeAnswer);
            }
        }
        return null;
    }

    @Override
    public boolean isNamedLog()
    {
        return cluster.logId != 0;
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
        responsesOf.remove(connectionId).close();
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
        throw new IllegalStateException("a backup was requested, although simulated clients never request one");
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

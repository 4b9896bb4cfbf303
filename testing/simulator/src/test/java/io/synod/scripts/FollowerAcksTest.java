// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.client.ClientCore;
import io.synod.client.ClientTimes;
import io.synod.client.MemberLinks;
import io.synod.codecs.client.AcksDecoder;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.codecs.client.KeepAliveDecoder;
import io.synod.protocol.AppendRequest;
import io.synod.quorum.Membership;
import io.synod.replica.ReplicaConfig;
import io.synod.server.ClientService;
import io.synod.server.DeskConfig;
import io.synod.server.Feeds;
import io.synod.server.MemberServices;
import io.synod.server.ResponseLinks;
import io.synod.simulator.environment.SimStream;
import io.synod.simulator.mutant.TestScript;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.ReplyAdapter;
import io.synod.transport.client.ReplyEncoder;
import io.synod.transport.client.ReplyOutbox;
import io.synod.transport.client.RequestAdapter;
import io.synod.transport.client.RequestEncoder;
import io.synod.transport.client.RequestOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client inside a follower, with three members whose messages the test can hold back. */
public final class FollowerAcksTest implements MemberLinks, AckHandler
{
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long CLIENT = 1;
    private static final int WINDOW = 4;
    private static final int[] MEMBER_IDS = {0, 1, 2};
    private static final ClientIdentity IDENTITY = new ClientIdentity(1, 0);
    private static final ClientTimes TIMES = ClientTimes.defaults();
    private static final UnsafeBuffer COMMAND = new UnsafeBuffer(new byte[8]);
    /** The delay of the responses from other members, which makes the client's own member the first. */
    private static final long HOP_NS = 5 * MS;

    private final DirectCluster cluster = new DirectCluster(
        IntStream.of(MEMBER_IDS).mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3))).toList());
    private final List<Host> hosts = new ArrayList<>();
    private final List<Long> acknowledged = new ArrayList<>();
    private Host leader;
    private Host own;
    private ClientCore client;
    private ReplyAdapter replies;

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(FollowerAcksTest.class);
    }

    @BeforeEach
    void elect()
    {
        cluster.run(3000 * MS);
        IntStream.of(MEMBER_IDS).forEach(id -> hosts.add(new Host(id)));
        leader = hosts.get(cluster.leader());
        own = hosts.get((cluster.leader() + 1) % 3);
    }

    private void connect()
    {
        hosts.forEach(Host::start);
        client = new ClientCore(this, TIMES, own.id, 64, 4096, 1024, 1);
        replies = new ReplyAdapter(IDENTITY, CLIENT, client);
        client.wantSession();
        pass(500 * MS);
    }

    private void step()
    {
        client.onTime(cluster.nowNs(), this, ClientCore.NO_QUERIES);
        hosts.forEach(Host::deliverReplies);
        client.work();
        hosts.forEach(Host::deliverRequests);
        cluster.run(MS);
        hosts.forEach(host -> host.service.work(cluster.nowNs()));
    }

    private void pass(final long durationNs)
    {
        final long endNs = cluster.nowNs() + durationNs;
        while (cluster.nowNs() < endNs)
        {
            step();
        }
    }

    /** Appends a command, checks its sequence, and returns how long it took. */
    private long append()
    {
        final long startNs = cluster.nowNs();
        final long requestId = client.offer(COMMAND, 0, COMMAND.capacity());
        while (client.inFlight() > 0 && cluster.nowNs() - startNs < 10_000 * MS)
        {
            step();
        }
        assertEquals(LongStream.rangeClosed(1, requestId).boxed().toList(), acknowledged);
        return cluster.nowNs() - startNs;
    }

    /** Appends for longer than a keep-alive interval, and returns the number of Acks that the leader then sends. */
    private int countLeadersAcks()
    {
        final long endNs = cluster.nowNs() + 2 * TIMES.keepAliveIntervalNs();
        while (cluster.nowNs() < endNs)
        {
            append();
        }
        leader.acks = 0;
        IntStream.range(0, 10).forEach(i -> append());
        return leader.acks;
    }

    @Test
    void theLeaderStopsAcknowledgingOnceTheClientsMemberIsFirst()
    {
        connect();

        assertEquals(0, countLeadersAcks());
    }

    @Test
    void theLeaderTakesOverFromALaggingMemberUntilThatHasCaughtUp()
    {
        connect();
        countLeadersAcks();

        cluster.cut(own.id);
        assertTrue(append() < 3 * TIMES.ownAckTimeoutNs(), "neither a keep-alive nor a retry is awaited");
        assertTrue(append() < TIMES.ownAckTimeoutNs());

        cluster.mend(own.id);
        pass(500 * MS);
        assertEquals(0, countLeadersAcks());
    }

    @Test
    void aLostAcknowledgementOfTheClientsMemberIsRepeated()
    {
        connect();
        countLeadersAcks();

        final long requestId = client.offer(COMMAND, 0, COMMAND.capacity());
        own.acks = 0;
        for (int i = 0; i < 10 && own.acks == 0; i++)
        {
            step();
        }
        own.sent.clear();
        leader.delayNs = 2 * TIMES.keepAliveIntervalNs();
        pass(TIMES.keepAliveIntervalNs() + HOP_NS);

        assertEquals(requestId, acknowledged.size());
    }

    @Test
    void aNewLeaderStopsAcknowledgingToo()
    {
        connect();
        countLeadersAcks();

        final Host successor = hosts.get(3 - leader.id - own.id);
        cluster.replica(leader.id).transferLeadership(successor.id);
        leader = successor;

        assertEquals(0, countLeadersAcks());
        assertEquals(successor.id, cluster.leader());
    }

    @Test
    void whatAMemberHasAcknowledgedAsTheLeaderDoesNotSilenceItsSuccessor()
    {
        final Host successor = own;
        own = leader;
        connect();
        countLeadersAcks();

        cluster.replica(own.id).transferLeadership(successor.id);
        pass(3 * TIMES.keepAliveIntervalNs());

        assertEquals(successor.id, cluster.leader());
        assertFalse(successor.modes.contains(AckMode.NONE));
    }

    @Test
    void aMemberThatIsSlowerThanTheLeaderDoesNotReplaceIt()
    {
        connect();
        own.delayNs = HOP_NS + 4 * MS;

        assertEquals(10, countLeadersAcks());
    }

    @Test
    void aDistantLeaderKeepsAcknowledgingWithoutFurtherKeepAlives()
    {
        connect();
        own.delayNs = 2 * TIMES.ownAckTimeoutNs();
        leader.delayNs = 3 * TIMES.ownAckTimeoutNs();

        assertEquals(10, countLeadersAcks());
        assertFalse(leader.modes.contains(AckMode.NONE));
    }

    @Test
    void aMemberThatLearnsOfDecisionsFromTheLeaderDoesNotAcknowledge()
    {
        // A read lease turns early decisions off.
        hosts.forEach(host -> cluster.replica(host.id).reads().leases(1));
        connect();

        assertEquals(10, countLeadersAcks());
        assertEquals(0, own.acks);
    }

    @Test
    void aMemberWithAnotherDurabilityDoesNotAcknowledge()
    {
        own.durability = 2;
        connect();

        assertEquals(10, countLeadersAcks());
        assertEquals(0, own.acks);
    }

    @Test
    void anIdleClientCostsItsMemberNoLookups()
    {
        connect();
        append();
        assertEquals(AckMode.FROM_LOG, own.modes.get(own.modes.size() - 1));

        pass(2 * TIMES.memberTimeoutNs());

        assertEquals(AckMode.DIRECT, own.modes.get(own.modes.size() - 1));
    }

    @Test
    void aMemberSendsNothingOnAConnectionThatItHasDropped()
    {
        connect();
        append();
        own.service.onDisconnect(CLIENT);
        own.acks = 0;

        append();

        assertEquals(0, own.acks);
    }

    @Test
    void theLeaderTakesTheNextWindowBeforeItHasAcknowledgedTheLast()
    {
        connect();
        final long sessionId = client.sessionId();
        for (long requestId = 1; requestId <= 2 * WINDOW + 1; requestId++)
        {
            assertEquals(requestId <= 2 * WINDOW,
                leader.service.onAppend(CLIENT, AppendRequest.of(sessionId, requestId, new byte[8])));
        }
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        assertEquals(Acknowledged.FLUSHED, durability);
        acknowledged.add(sequence);
    }

    @Override
    public int[] memberIds()
    {
        return MEMBER_IDS;
    }

    @Override
    public int maxCommandLength()
    {
        return 1024;
    }

    @Override
    public int maxBatchLength(final int memberId)
    {
        return 0;
    }

    @Override
    public boolean isUp(final int memberId)
    {
        return true;
    }

    @Override
    public RequestOutbox outbox(final int memberId)
    {
        return hosts.get(memberId).outbox;
    }

    @Override
    public boolean sendConnect(final int memberId)
    {
        return outbox(memberId).sendConnect(3, 4, "somewhere");
    }

    private record Reply(long arrivesNs, DirectBuffer frame)
    {
    }

    /** One member's service, and its link to the client. */
    private final class Host implements ResponseLinks, MemberServices
    {
        private final int id;
        private final RequestOutbox outbox;
        private final Queue<DirectBuffer> requests = new ArrayDeque<>();
        private final Queue<Reply> sent = new ArrayDeque<>();
        /** The modes of the keep-alives that have arrived. */
        private final List<AckMode> modes = new ArrayList<>();
        private ClientService service;
        private RequestAdapter adapter;
        private int durability = 1;
        private long delayNs;
        private int acks;

        Host(final int id)
        {
            this.id = id;
            cluster.replica(id).enableEarlyDecisions();
            outbox = new RequestEncoder(IDENTITY, id, CLIENT, (head, headLength, body, offset, length) ->
                requests.add(new UnsafeBuffer(SimStream.join(head, headLength, body, offset, length))));
        }

        void start()
        {
            final Feeds feeds = (Feeds)Proxy.newProxyInstance(
                Feeds.class.getClassLoader(), new Class<?>[]{Feeds.class}, (proxy, method, arguments) -> null);
            service = new ClientService(
                cluster.replica(id), new DeskConfig(durability, 10_000 * MS, 8, 1024, WINDOW), this, feeds, this);
            adapter = new RequestAdapter(IDENTITY, id, service);
            delayNs = this == own ? 0 : HOP_NS;
        }

        void deliverRequests()
        {
            while (!requests.isEmpty() && adapter.onFrame(requests.peek(), 0, requests.peek().capacity()))
            {
                final DirectBuffer frame = requests.remove();
                if (new ClientHeaderDecoder().wrap(frame, 0).templateId() == KeepAliveDecoder.TEMPLATE_ID)
                {
                    modes.add(AckMode.values()[
                        frame.getInt(ClientHeaderDecoder.ENCODED_LENGTH + KeepAliveDecoder.ackModeEncodingOffset())]);
                }
            }
        }

        void deliverReplies()
        {
            while (!sent.isEmpty() && sent.peek().arrivesNs() <= cluster.nowNs())
            {
                final DirectBuffer frame = sent.remove().frame();
                replies.onFrame(frame, 0, frame.capacity());
            }
        }

        @Override
        public ReplyOutbox open(
            final long connectionId, final int repliesStreamId, final int commandsStreamId, final String channel,
            final int version)
        {
            return new ReplyEncoder(IDENTITY, id, connectionId, (head, headLength, body, offset, length) ->
            {
                acks += new ClientHeaderDecoder().wrap(head, 0).templateId() == AcksDecoder.TEMPLATE_ID ? 1 : 0;
                return sent.add(new Reply(cluster.nowNs() + delayNs,
                    new UnsafeBuffer(SimStream.join(head, headLength, body, offset, length))));
            }, 1024);
        }

        @Override
        public boolean isFailed(final long connectionId)
        {
            return false;
        }

        @Override
        public void close(final long connectionId)
        {
            sent.clear();
        }

        @Override
        public void fill(final MemberStatus status)
        {
            throw new AssertionError("the client asks for no status");
        }
    }
}

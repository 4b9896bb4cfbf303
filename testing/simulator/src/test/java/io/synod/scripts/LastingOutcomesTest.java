// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.protocol.Rejection;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.server.ClientService;
import io.synod.server.DeskConfig;
import io.synod.server.Feeds;
import io.synod.server.MemberServices;
import io.synod.server.ResponseLinks;
import io.synod.simulator.mutant.TestScript;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.ReplyOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** The outcomes of refused commands and of expired sessions, which a later leader reports too. */
public final class LastingOutcomesTest implements ResponseLinks, MemberServices
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_NS = 10 * SECOND_NS;
    private static final long CLIENT = 1;
    private static final byte[] COMMAND = new byte[8];
    private static final UnsafeBuffer SUBSTITUTE = new UnsafeBuffer(new byte[1]);

    private final DirectCluster cluster = new DirectCluster(
        IntStream.range(0, 3).mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3))).toList());
    /** The acknowledged sequences and rejections, and the last request of an expired session, negated. */
    private final List<Long> told = new ArrayList<>();
    private int version = ClientVersions.CURRENT;
    private boolean isUpgraded = true;
    private boolean isFull;
    private int leader;
    private ClientService service;
    private long session;

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(LastingOutcomesTest.class);
    }

    @BeforeEach
    void openSession()
    {
        cluster.run(3 * SECOND_NS);
        connect(cluster.leader());
        service.onOpenSession(CLIENT, 1);
        pass(SECOND_NS / 10);
    }

    private void connect(final int memberId)
    {
        leader = memberId;
        final Feeds feeds = (Feeds)Proxy.newProxyInstance(
            Feeds.class.getClassLoader(), new Class<?>[]{Feeds.class}, (proxy, method, arguments) -> null);
        service = new ClientService(replica(), new DeskConfig(1, TIMEOUT_NS, 8, 1024, 4), this, feeds, this);
        service.work(cluster.nowNs());
        service.onConnect(CLIENT, 1, 2, "somewhere", version);
        told.clear();
    }

    private Replica replica()
    {
        return cluster.replica(leader);
    }

    private void failOver()
    {
        final int deposed = leader;
        cluster.cut(deposed);
        cluster.run(3 * SECOND_NS);
        cluster.mend(deposed);
        cluster.run(SECOND_NS);
        assertNotEquals(deposed, cluster.leader());
        connect(cluster.leader());
    }

    private void pass(final long durationNs)
    {
        final long endNs = cluster.nowNs() + durationNs;
        while (cluster.nowNs() < endNs)
        {
            service.work(cluster.nowNs());
            cluster.run(SECOND_NS / 50);
        }
    }

    private void append(final long requestId)
    {
        service.onAppend(CLIENT, AppendRequest.of(session, requestId, COMMAND));
    }

    private void appendTwo(final long requestId)
    {
        final DirectBuffer list = CommandList.of(new byte[8], new byte[8]);
        service.onAppend(CLIENT, AppendRequest.of(session, requestId, AppendRequest.ATOMIC, list));
    }

    private void assertTold(final Long... outcomes)
    {
        pass(SECOND_NS / 10);
        assertEquals(List.of(outcomes), told);
    }

    @Test
    void aSubstituteIsReportedByEveryLeader()
    {
        final Long[] outcomes = {1L, Rejection.ofSubstitute(Rejection.LIMIT_REACHED, 2),
            Rejection.ofSubstitute(Rejection.NOT_PERMITTED, 3), 4L};
        append(1);
        isFull = true;
        append(2);
        isFull = false;
        service.onAppendDenied(CLIENT, AppendRequest.of(session, 3, COMMAND), CommandList.of(new byte[1]));
        append(4);
        assertTold(outcomes);

        failOver();
        IntStream.rangeClosed(1, 4).forEach(this::append);

        assertTold(outcomes);
    }

    @Test
    void aRefusedAtomicAppendStoresNothingUnderAnyLeader()
    {
        final long refusal = Rejection.ofCause(Rejection.LIMIT_REACHED);
        isFull = true;
        appendTwo(1);
        appendTwo(1);
        isFull = false;
        assertTold(refusal, refusal + 1);

        failOver();
        appendTwo(1);

        assertTold(refusal, refusal + 1);
        assertEquals(0, replica().decidedSequence());
    }

    @Test
    void aCommandWithoutASubstituteIsRefused()
    {
        service.onAppendDenied(CLIENT, AppendRequest.of(session, 1, COMMAND), null);
        append(2);
        assertTold(Rejection.ofCause(Rejection.NOT_PERMITTED), 1L);
    }

    @Test
    void refusalsAreNotRecordedBeforeAllMembersAreUpgraded()
    {
        isUpgraded = false;
        isFull = true;
        append(1);
        assertTold(1L);
    }

    @Test
    void anOlderClientGetsNoOutcomeThatItWouldMisread()
    {
        version--;
        connect(leader);
        isFull = true;
        append(1);
        assertTold(1L);

        expire();
        service.onKeepAlive(CLIENT, session, 0, AckMode.DIRECT);
        assertTold();
    }

    private void expire()
    {
        pass(TIMEOUT_NS + 3 * SECOND_NS);
        connect(leader);
    }

    @Test
    void aLaterLeaderReportsWhatAnExpiredSessionHasStored()
    {
        IntStream.rangeClosed(1, 3).forEach(this::append);
        expire();
        failOver();

        service.onKeepAlive(CLIENT, session, 1, AckMode.DIRECT);

        assertTold(2L, 3L, -3L);
    }

    @Test
    void anExpiredSessionIsForgottenAfterADay()
    {
        expire();
        cluster.clock(TimeUnit.HOURS.toNanos(25));
        cluster.step();
        service.onOpenSession(CLIENT, 2);
        final long expired = session;
        pass(SECOND_NS);

        assertNull(replica().sessions().expired().find(expired));
    }

    @Override
    public void fill(final MemberStatus status)
    {
        // Nobody asks.
    }

    @Override
    public boolean allowsRefusals()
    {
        return isUpgraded;
    }

    @Override
    public boolean checksCommands()
    {
        return true;
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return isFull ? SUBSTITUTE : null;
    }

    @Override
    public ReplyOutbox open(
        final long connectionId, final int repliesStreamId, final int commandsStreamId, final String responseChannel,
        final int version)
    {
        return (ReplyOutbox)Proxy.newProxyInstance(ReplyOutbox.class.getClassLoader(),
            new Class<?>[]{ReplyOutbox.class}, (proxy, method, arguments) -> onReply(method.getName(), arguments));
    }

    private boolean onReply(final String name, final Object[] arguments)
    {
        if (name.equals("sendSessionOpened"))
        {
            session = (long)arguments[1];
        }
        else if (name.equals("sendSessionExpired"))
        {
            told.add(-(long)arguments[1]);
        }
        else if (arguments[0] instanceof AckRuns runs)
        {
            IntStream.range(0, runs.size()).forEach(
                run -> IntStream.range(0, runs.requests(run)).forEach(i -> told.add(runs.firstSequence(run) + i)));
        }
        return true;
    }

    @Override
    public boolean isFailed(final long connectionId)
    {
        return false;
    }

    @Override
    public void close(final long connectionId)
    {
        // There is no channel.
    }
}

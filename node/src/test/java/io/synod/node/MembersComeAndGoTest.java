// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.member.Release;
import io.synod.protocol.ConfigException;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;

import static io.synod.node.MemberChangeResult.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * A cluster whose machines are replaced one after the other, while a client appends that was told of the first ones.
 */
@Tag("jdk25-quick")
@Tag("slow")
class MembersComeAndGoTest
{
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long TIMEOUT_NS = TIMEOUT.toNanos();
    private static final IdleStrategy IDLE = new SleepingMillisIdleStrategy(1);

    @TempDir
    private Path directory;

    private final int[] ports = TestCluster.freePorts(6);
    private final Map<Integer, SynodNode> nodes = new HashMap<>();

    @AfterEach
    void closeAll()
    {
        CloseHelper.quietCloseAll(nodes.values());
    }

    private String members(final int from, final int limit)
    {
        final List<String> members = new ArrayList<>();
        for (int id = from; id < limit; id++)
        {
            members.add(id + "=127.0.0.1:" + ports[id]);
        }
        return String.join(",", members);
    }

    private NodeSetup setup(final int id, final String members, final String life)
    {
        return TestCluster.steady(Setups.of(id, members, directory.resolve(id + life)));
    }

    private void start(final int id, final String members, final String life, final boolean isJoining)
    {
        nodes.put(id, Nodes.start(setup(id, members, life).with(NodeOptions.JOIN, isJoining)));
    }

    private void startFirstThree() throws InterruptedException
    {
        for (int id = 0; id < 3; id++)
        {
            start(id, members(0, 3), "", false);
        }
        for (final SynodNode node : nodes.values())
        {
            assertTrue(node.awaitTakingPart(Duration.ofSeconds(30)));
        }
    }

    @BeforeAll
    static void leaveOutInShortForm()
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
    }

    @Test
    void everyMachineIsReplacedAndTheClientGoesOn() throws Exception
    {
        startFirstThree();
        final AtomicReference<Throwable> problem = new AtomicReference<>();
        try (SynodClient client = SynodClient.builder(members(0, 3)).connect();
            ClusterAdmin operator = SynodClient.builder(members(0, 3)).connectAdmin())
        {
            final AppendingThread appending = new AppendingThread(client, problem);
            appending.start();
            for (int old = 0; old < 3; old++)
            {
                final int fresh = old + 3;
                start(fresh, members(0, 6), "", true);
                assertEquals(DONE, changeOnceAsked(operator, MemberChange.ADMIT, fresh));
                assertEquals(DONE, operator.change(MemberChange.PROMOTE, fresh, TIMEOUT));
                assertEquals(DONE, operator.change(MemberChange.REMOVE, old, TIMEOUT));
                awaitEndOf(old);
            }
            final long seen = appending.acknowledged();
            assertTrue(appending.awaitAcknowledged(seen + 100), "the client goes on with members it was not told of");
            final long appended = appending.end();
            assertNull(problem.get());
            assertEquals(appended, readInOrder(nodes.get(4), appended));
        }
    }

    @Test
    void memberThatWasRemovedWhileItWasAwayIsToldSo() throws Exception
    {
        startFirstThree();
        nodes.remove(2).close();
        try (ClusterAdmin operator = SynodClient.builder(members(0, 2)).connectAdmin())
        {
            assertEquals(DONE, operator.change(MemberChange.REMOVE, 2, TIMEOUT));
            // From the next change on nobody takes its messages any more.
            assertEquals(DONE, operator.change(new MemberOrder(MemberChange.PRIORITY, 1, 8), TIMEOUT));
        }
        assertEquals(members(0, 2), answering(members(0, 3)), "whoever was removed is not asked");
        assertEquals(members(0, 2), answering(members(1, 2)), "one that is named tells the others");
        start(2, members(0, 3), "", false);
        awaitEndOf(2);
    }

    /** Those that answer a client that was told of some members. Two run, and a stall may delay their answers. */
    private static String answering(final String told) throws InterruptedException
    {
        try (ClusterAdmin admin = SynodClient.builder(told).connectAdmin())
        {
            final long startNs = System.nanoTime();
            List<ClusterAdmin.Answer> answers = List.of();
            while (answers.size() < 2 && System.nanoTime() - startNs < TIMEOUT_NS)
            {
                answers = admin.status(Duration.ofSeconds(1)).stream().filter(each -> each.status() != null).toList();
            }
            return answers.stream().map(answer ->
            {
                assertEquals(Release.NAME, answer.status().release);
                return answer.address().toString();
            }).collect(Collectors.joining(","));
        }
    }

    /** A removed member stops by itself, and says why. */
    private void awaitEndOf(final int id) throws InterruptedException
    {
        final SynodNode node = nodes.remove(id);
        final long startNs = System.nanoTime();
        while (node.fault() == null && System.nanoTime() - startNs < TIMEOUT_NS)
        {
            IDLE.idle();
        }
        assertInstanceOf(ConfigException.class, node.fault());
        assertTrue(node.fault().getMessage().contains("was removed from the cluster"), node.fault().getMessage());
        node.close();
    }

    private static long readInOrder(final SynodNode node, final long count)
    {
        final long[] read = new long[1];
        final long startNs = System.nanoTime();
        try (Subscription subscription =
            node.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            assertEquals(read[0] + 1, buffer.getLong(offset), "each command once and in order");
            read[0]++;
        }))
        {
            while (read[0] < count && System.nanoTime() - startNs < TIMEOUT_NS)
            {
                subscription.poll(1000);
            }
        }
        return read[0];
    }

    /** Nobody types anything. The member that leads may have changed before the new one votes. */
    @Test
    void aMemberThatHasLostItsDiskComesBackByItself() throws Exception
    {
        startFirstThree();
        nodes.remove(1).close();
        nodes.put(1, Nodes.start(setup(1, members(0, 3), "new").with(NodeOptions.AUTO_REPLACE, true)));
        try (ClusterAdmin operator = SynodClient.builder(members(0, 3)).connectAdmin())
        {
            final long startNs = System.nanoTime();
            MemberStatus leader = leaderOf(operator);
            while ((leader == null || leader.epoch < 3) && System.nanoTime() - startNs < TIMEOUT_NS)
            {
                leader = leaderOf(operator);
            }
            assertEquals(3, leader.epoch, "it learns first, then votes");
            assertEquals(0b111, leader.voters);
            assertEquals(MemberChangeResult.NO_CHANGE, operator.change(MemberChange.DEMOTE, 5, TIMEOUT));
            // One that is to read only stays so.
            assertEquals(DONE, operator.change(MemberChange.DEMOTE, 1, TIMEOUT));
            assertEquals(DONE, operator.change(new MemberOrder(MemberChange.PRIORITY, 1, 8), TIMEOUT));
            assertEquals(0b101, operator.leader(TIMEOUT).orElseThrow().voters);
        }
        // A start of all of them begins with the new membership.
        for (int id = 0; id < 3; id++)
        {
            nodes.remove(id).close();
        }
        for (int id = 0; id < 3; id++)
        {
            start(id, members(0, 3), id == 1 ? "new" : "", false);
        }
        for (final SynodNode node : nodes.values())
        {
            assertTrue(node.awaitLeader(Duration.ofSeconds(30)));
        }
    }

    /** It alone is told of its new address. */
    @Test
    void aMemberThatMovesIsFoundAgain() throws Exception
    {
        startFirstThree();
        nodes.remove(2).close();
        final String moved = members(0, 2) + ",2=127.0.0.1:" + ports[5];
        start(2, moved, "", false);
        assertTrue(nodes.get(2).awaitLeader(Duration.ofSeconds(30)));
        try (ClusterAdmin operator = SynodClient.builder(members(0, 3)).connectAdmin())
        {
            final long startNs = System.nanoTime();
            MemberStatus leader = leaderOf(operator);
            while ((leader == null || !leader.members.equals(moved)) && System.nanoTime() - startNs < TIMEOUT_NS)
            {
                leader = leaderOf(operator);
            }
            assertEquals(moved, leader.members);
            assertEquals(2, leader.epoch);

            // Another one is not admitted at an address that is in use.
            nodes.remove(2).close();
            start(3, members(0, 2) + ",3=127.0.0.1:" + ports[5], "", true);
            assertEquals(MemberChangeResult.ADDRESS_TAKEN, changeOnceAsked(operator, MemberChange.ADMIT, 3));
            assertEquals(DONE, operator.change(MemberChange.REMOVE, 2, TIMEOUT));
            assertEquals(DONE, changeOnceAsked(operator, MemberChange.ADMIT, 3));
            assertEquals(DONE, operator.change(MemberChange.PROMOTE, 3, TIMEOUT));
        }
    }

    private static MemberStatus leaderOf(final ClusterAdmin operator) throws InterruptedException
    {
        return operator.leader(TIMEOUT.dividedBy(30)).orElse(null);
    }

    static MemberChangeResult changeOnceAsked(
        final ClusterAdmin operator, final MemberChange change, final int id) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        MemberChangeResult result = MemberChangeResult.NO_APPLICANT;
        while (result == MemberChangeResult.NO_APPLICANT && System.nanoTime() - startNs < TIMEOUT_NS)
        {
            result = operator.change(change, id, TIMEOUT);
        }
        return result;
    }

    /** Appends numbers from 1 on, some at a time, until it is told to end. */
    private static final class AppendingThread extends Thread
    {
        private final SynodClient client;
        private final AtomicReference<Throwable> problem;
        private final AtomicLong acknowledged = new AtomicLong();
        private volatile boolean isEnding;

        private AppendingThread(final SynodClient client, final AtomicReference<Throwable> problem)
        {
            this.client = client;
            this.problem = problem;
            setDaemon(true);
        }

        @Override
        public void run()
        {
            try (Appender appender = client.newAppender())
            {
                final UnsafeBuffer command = new UnsafeBuffer(new byte[8]);
                long next = 1;
                while (!isEnding || acknowledged.get() < next - 1)
                {
                    command.putLong(0, next);
                    if (!isEnding && next - acknowledged.get() < 20 && appender.offer(command, 0, 8) > 0)
                    {
                        next++;
                    }
                    appender.poll((requestId, sequence, durability) -> acknowledged.incrementAndGet());
                    IDLE.idle();
                }
            }
            catch (final Throwable thrown)
            {
                problem.set(thrown);
            }
        }

        private long acknowledged()
        {
            return acknowledged.get();
        }

        private boolean awaitAcknowledged(final long count) throws InterruptedException
        {
            final long startNs = System.nanoTime();
            while (acknowledged.get() < count && problem.get() == null && System.nanoTime() - startNs < TIMEOUT_NS)
            {
                IDLE.idle();
            }
            return acknowledged.get() >= count;
        }

        private long end() throws InterruptedException
        {
            isEnding = true;
            join(TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NS));
            return acknowledged.get();
        }
    }
}

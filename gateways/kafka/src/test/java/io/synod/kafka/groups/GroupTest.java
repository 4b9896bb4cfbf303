// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import io.synod.kafka.protocol.KafkaErrors;
import io.synod.messaging.codec.MalformedException;
import io.synod.topics.format.GroupKeys;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The protocol of one group, in virtual time, and the formats around it. */
class GroupTest
{
    private static final Group.Space SPACE = new Group.Space(10, 1 << 20);
    private static final int SESSION_S = 10;
    private static final int REBALANCE_S = 60;

    private final Group group = new Group("g");
    private long nowNs;

    private static Profile profile(final String instanceId, final String... protocols)
    {
        final Map<String, byte[]> metadata = new LinkedHashMap<>();
        Stream.of(protocols).forEach(each -> metadata.put(each, each.getBytes(StandardCharsets.UTF_8)));
        return new Profile(instanceId, "client", "/host", SESSION_S * 1000, REBALANCE_S * 1000, metadata, List.of("t"));
    }

    private CompletableFuture<JoinGroupResponseData> add(final String id, final Profile profile)
    {
        return group.add("consumer", new Member(id, profile, nowNs), true, SPACE, nowNs);
    }

    private CompletableFuture<JoinGroupResponseData> rejoin(final String id)
    {
        return group.rejoin(id, "consumer", group.roster.find(id).orElseThrow().profile(), SPACE, nowNs);
    }

    private CompletableFuture<SyncGroupResponseData> sync(final String id, final Group.Space space)
    {
        return group.sync(Messages.sync("g",
            new JoinGroupResponseData().setMemberId(id).setGenerationId(group.generation().number()),
            Map.of("a", new byte[]{1}, "b", new byte[]{2})), space, nowNs);
    }

    /** Generation 2, in which a leads. */
    private void joinTwo(final String instanceOfB)
    {
        assertTrue(add("a", profile(null, "range")).isDone());
        assertFalse(add("b", profile(instanceOfB, "range")).isDone());
        assertEquals(2, rejoin("a").getNow(null).members().size());
    }

    private void stableTwo(final String instanceOfB)
    {
        joinTwo(instanceOfB);
        final CompletableFuture<SyncGroupResponseData> follower = sync("b", SPACE);
        assertFalse(follower.isDone());
        assertArrayEquals(new byte[]{1}, sync("a", SPACE).getNow(null).assignment());
        assertArrayEquals(new byte[]{2}, follower.getNow(null).assignment());
    }

    /** Lets time pass while these members send heartbeats. */
    private void pass(final int seconds, final String... alive)
    {
        for (int second = 0; second < seconds; second++)
        {
            Stream.of(alive).forEach(id -> group.heartbeat(id, null, group.generation().number(), nowNs));
            nowNs += TimeUnit.SECONDS.toNanos(1);
            group.expire(nowNs);
        }
    }

    private String summary()
    {
        return group.state() + " " + group.generation().number() + " " + group.roster.stream().map(m -> m.id).toList();
    }

    private static void assertRejected(final Errors error, final Executable request)
    {
        assertEquals(error, KafkaErrors.of(assertThrows(RuntimeException.class, request)));
    }

    @Test
    void aSilentMemberIsRemovedAfterItsSession()
    {
        stableTwo(null);
        pass(SESSION_S - 1, "a");
        assertEquals("STABLE 2 [a, b]", summary());
        pass(1, "a");
        assertEquals(Errors.REBALANCE_IN_PROGRESS, group.heartbeat("a", null, 2, nowNs));
        assertRejected(Errors.UNKNOWN_MEMBER_ID, () -> group.checkCommit("b", null, 2, nowNs));
        pass(SESSION_S);
        assertEquals("EMPTY 3 []", summary());
    }

    @Test
    void aRebalanceWaitsForLiveMembersUntilItsTimeout()
    {
        stableTwo(null);
        final CompletableFuture<JoinGroupResponseData> waiting = add("c", profile(null, "range"));
        pass(REBALANCE_S - 1, "a", "b");
        assertEquals("JOINING 2 [a, b, c]", summary());
        pass(1, "a", "b");
        assertEquals("SYNCING 3 [c]", summary());
        assertEquals("c", waiting.getNow(null).leader());
    }

    @Test
    void aStaticMemberThatMissesARebalanceStaysInTheGeneration()
    {
        stableTwo("instance");
        final CompletableFuture<JoinGroupResponseData> leader = rejoin("a");
        pass(REBALANCE_S, "b");
        assertEquals(2, leader.getNow(null).members().size());
    }

    @Test
    void aLeaderThatNeverAssignsIsRemoved()
    {
        joinTwo(null);
        final CompletableFuture<SyncGroupResponseData> follower = sync("b", SPACE);
        pass(REBALANCE_S, "a");
        assertEquals(Errors.REBALANCE_IN_PROGRESS.code(), follower.getNow(null).errorCode());
        assertEquals("JOINING 2 [b]", summary());
    }

    @Test
    void onlyTheLeaderOrAChangedMemberStartsARebalance()
    {
        stableTwo(null);
        assertEquals(2, rejoin("b").getNow(null).generationId());
        assertEquals("STABLE 2 [a, b]", summary());
        assertFalse(group.rejoin("b", "consumer", profile(null, "range", "sticky"), SPACE, nowNs).isDone());
        assertEquals(3, rejoin("a").getNow(null).generationId());
    }

    @Test
    void aRepeatedJoinEndsTheEarlierOne()
    {
        stableTwo(null);
        final CompletableFuture<JoinGroupResponseData> earlier = rejoin("a");
        assertFalse(rejoin("a").isDone());
        assertRejected(Errors.REBALANCE_IN_PROGRESS, () -> earlier.getNow(null));
    }

    @Test
    void membersCommitUntilTheNextGenerationBegins()
    {
        stableTwo(null);
        assertRejected(Errors.UNKNOWN_MEMBER_ID, () -> group.checkCommit("", null, -1, nowNs));
        assertFalse(rejoin("a").isDone());
        group.checkCommit("b", null, 2, nowNs);
        assertTrue(rejoin("b").isDone());
        assertRejected(Errors.ILLEGAL_GENERATION, () -> group.checkCommit("b", null, 2, nowNs));
        assertRejected(Errors.REBALANCE_IN_PROGRESS, () -> group.checkCommit("b", null, 3, nowNs));
    }

    @Test
    void aNewInstanceFencesTheOldOneAndRebalancesOnlyForOtherTopics()
    {
        stableTwo("instance");
        final Profile same = profile("instance", "range");
        final long version = group.version();
        assertEquals(2, add("b2", same).getNow(null).generationId());
        assertTrue(group.version() > version);
        assertArrayEquals(new byte[]{2}, sync("b2", SPACE).getNow(null).assignment());
        assertRejected(Errors.FENCED_INSTANCE_ID, () -> group.checkCommit("b", "instance", 2, nowNs));
        assertFalse(add("b3", new Profile("instance", "", "", 1, 1, same.protocols(), List.of("other"))).isDone());
        assertEquals("JOINING 2 [a, b3]", summary());
    }

    @Test
    void theProtocolWithTheMostVotesWinsAmongThoseThatAllSupport()
    {
        assertEquals("x", add("a", profile(null, "x", "y", "z")).getNow(null).protocolName());
        assertFalse(add("b", profile(null, "w", "z", "y")).isDone());
        assertFalse(add("c", profile(null, "z", "y")).isDone());
        assertRejected(Errors.INCONSISTENT_GROUP_PROTOCOL, () -> add("d", profile(null, "x")).isDone());
        assertRejected(Errors.INCONSISTENT_GROUP_PROTOCOL, () -> add("d", profile(null)).isDone());
        assertEquals("z", rejoin("a").getNow(null).protocolName());
    }

    @Test
    void anIssuedIdExpires()
    {
        group.issueId("a", "consumer", profile(null, "range"), SPACE, nowNs);
        pass(SESSION_S - 1);
        assertEquals(1, group.roster.size());
        pass(1);
        assertEquals(0, group.roster.size());
    }

    @Test
    void anOversizedAssignmentIsRejected()
    {
        joinTwo(null);
        assertRejected(Errors.MESSAGE_TOO_LARGE, () -> sync("a", new Group.Space(1, 1)).isDone());
        assertEquals("JOINING 2 [a, b]", summary());
    }

    @Test
    void theStoredFormStaysReadable()
    {
        stableTwo("instance");
        group.addTopic("t");
        final byte[] stored = GroupFormat.encode(group);
        final byte[] released = Base64.getDecoder().decode(
            "AQEAAABnAQAAAAEAAAB0AgAAAAEAAABhAQAAAAUAAAByYW5nZQUAAAByYW5nZQAGAAAAY2xpZW50BQAAAC9ob3N0ECcA" +
            "AGDqAAABAAAAAQAAAHQBAAAAAQEAAABiAQAAAAUAAAByYW5nZQUAAAByYW5nZQEIAAAAaW5zdGFuY2UGAAAAY2xpZW50" +
            "BQAAAC9ob3N0ECcAAGDqAAABAAAAAQAAAHQBAAAAAgMIAAAAY29uc3VtZXICAAAABQAAAHJhbmdlAQAAAGE=");
        assertArrayEquals(released, Arrays.copyOf(stored, released.length), "the optional fields come last");
        assertArrayEquals(stored, GroupFormat.encode(GroupFormat.decode(stored, 0)));
        assertTrue(stored.length <= group.bytes());
        for (int length = 0; length < released.length; length++)
        {
            final byte[] cut = Arrays.copyOf(stored, length);
            assertThrows(MalformedException.class, () -> GroupFormat.decode(cut, 0));
        }
    }

    @Test
    void everyIdHasItsOwnValidName()
    {
        assertEquals("billing.v2", GroupNames.toSynod("billing.v2"));
        assertEquals("k-_my_group-ee8278744bad267e7f1f", GroupNames.toSynod("_my group"));
        final List<String> ids = List.of("", "a b", "a/b", "a_b", "ü", "x".repeat(65), "x".repeat(66), "../a",
            GroupNames.toSynod("a b"));
        assertEquals(ids.size(), ids.stream().map(GroupNames::toSynod).filter(GroupKeys::isName).distinct().count());
    }

    @Test
    void damagedPayloadsNeverThrow()
    {
        assertEquals(List.of("a", "b"), ConsumerPayloads.topicsOf("consumer", Messages.subscription("a", "b")));
        assertEquals(List.of(), ConsumerPayloads.topicsOf("connect", Messages.subscription("a")));
        final byte[] valid = Messages.assignment("topic", List.of(3, 1));
        assertEquals(Map.of("topic", List.of(3, 1)), ConsumerPayloads.partitionsOf(valid));
        final Random random = new Random(1);
        for (int round = 0; round < 2000; round++)
        {
            final byte[] damaged = Arrays.copyOf(valid, 1 + random.nextInt(valid.length + 8));
            damaged[random.nextInt(damaged.length)] = (byte)random.nextInt();
            assertTrue(ConsumerPayloads.topicsOf("consumer", damaged).size() < damaged.length);
            assertTrue(ConsumerPayloads.partitionsOf(damaged).size() < damaged.length);
        }
    }
}

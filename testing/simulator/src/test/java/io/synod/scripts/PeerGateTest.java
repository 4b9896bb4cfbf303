// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.clock.UncheckedTime;
import io.synod.member.peers.FeatureLevel;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.simulator.mutant.TestScript;
import io.synod.transport.NodeStateChannel;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rules of {@code docs/internals/peer-gate.md}. */
public final class PeerGateTest
{
    /** Written by release 1.0.0. */
    private static final String RELEASED_FILE = """
        synod-node 1
        self a 1a9793c5d
        starts 1a9793c5d
        level 5 1
        doubt 0 0 0
        witnesses 0
        peer 1 b 300c4e1aa
        peer 2 c 45d2c01f2
        crc 1c057c04
        """;

    @TempDir
    private Path root;

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(PeerGateTest.class);
    }

    private GateNodes running()
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.startAll();
        return nodes;
    }

    private static void assertOutdated(final GateNodes nodes, final int id)
    {
        final GateNodes.Node node = nodes.start(id);
        nodes.runSeconds(3);

        assertEquals(MemberSet.EMPTY, node.votesFrom);
        assertNotNull(node.fault);
        assertTrue(node.fault.getMessage().contains("has gone back to an earlier state"), node.fault.getMessage());
    }

    private static void assertTakesPart(final GateNodes nodes, final int id)
    {
        final GateNodes.Node node = nodes.start(id);
        nodes.runSeconds(1);

        assertNull(node.fault);
        assertEquals(MemberSet.without(MemberSet.ofFirst(3), id), node.votesFrom);
    }

    @Test
    void aCopyFromBeforeTheLastStartDoesNotVoteEvenAfterAllHaveCrashed() throws IOException
    {
        final GateNodes nodes = running();
        final byte[] copy = nodes.copy(2);
        assertTakesPart(nodes, 2);
        nodes.crash(0, 1, 2);
        nodes.revert(2, copy);
        nodes.start(1);

        assertOutdated(nodes, 2);
    }

    @Test
    void aRestartedMemberAsksForItsCheckBeforeAnyFrameArrives()
    {
        final GateNodes nodes = running();
        nodes.runSeconds(11);

        assertEquals(2, nodes.start(2).gate.work(Long.MAX_VALUE / 2, true));
    }

    @Test
    void aCopyOfARunningMemberDoesNotVote() throws IOException
    {
        final GateNodes nodes = running();
        nodes.runSeconds(11);
        final byte[] copy = nodes.copy(2);
        nodes.runSeconds(31);
        nodes.crash(0, 1, 2);
        nodes.revert(2, copy);
        nodes.start(0);

        assertOutdated(nodes, 2);
    }

    @Test
    void aCopyDoesNotCatchUpByRunningAlone() throws IOException
    {
        final GateNodes nodes = running();
        final byte[] copy = nodes.copy(2);
        assertTakesPart(nodes, 2);
        nodes.crash(0, 1, 2);
        nodes.revert(2, copy);
        for (int start = 0; start < 3; start++)
        {
            nodes.start(2);
            nodes.runSeconds(25);
        }
        nodes.start(1);

        assertOutdated(nodes, 2);
    }

    @Test
    void anOutdatedDirectoryDoesNotStartAgain() throws IOException
    {
        final GateNodes nodes = running();
        final byte[] copy = nodes.copy(2);
        assertTakesPart(nodes, 2);
        nodes.revert(2, copy);
        assertOutdated(nodes, 2);
        nodes.crash(0, 1, 2);

        assertThrows(ConfigException.class, () -> nodes.start(2));
    }

    @Test
    void aDirectoryFromBeforeTheUpgradeDoesNotVote() throws IOException
    {
        final GateNodes nodes = running();
        Files.delete(nodes.directory(2).resolve("node"));

        assertOutdated(nodes, 2);
    }

    @Test
    void aMemberMayRestartAnyNumberOfTimesWhileItsPeersAreDown()
    {
        final GateNodes nodes = running();
        nodes.crash(0, 1);
        IntStream.range(0, 70).forEach(start -> nodes.start(2));
        nodes.start(0);
        nodes.start(1);

        assertTakesPart(nodes, 2);
    }

    @Test
    void aReplacementIsNotJudgedByItsPredecessor() throws IOException
    {
        final GateNodes nodes = running();
        nodes.runSeconds(30);
        nodes.replace(2);
        assertTakesPart(nodes, 2);
        nodes.startAll();
        final byte[] copy = nodes.copy(2);
        assertTakesPart(nodes, 2);
        nodes.revert(2, copy);

        assertOutdated(nodes, 2);
    }

    @Test
    void aMarkThatCannotBeWrittenIsNotAnnounced() throws IOException
    {
        final GateNodes nodes = running();
        final Path obstacle = Files.createDirectories(nodes.directory(2).resolve("node.tmp/not-empty"));
        assertTakesPart(nodes, 2);
        nodes.runSeconds(25);
        Files.delete(obstacle);

        assertTakesPart(nodes, 2);
    }

    @Test
    void anIdleNodeStopsWriting() throws IOException
    {
        final GateNodes nodes = running();
        IntStream.range(0, 3).forEach(id -> nodes.node(id).isActive = false);
        nodes.runSeconds(25);
        final byte[] copy = nodes.copy(0);
        nodes.runSeconds(25);

        assertArrayEquals(copy, nodes.copy(0));
    }

    @Test
    void theLevelReachesPeersAndSurvivesACrash()
    {
        final GateNodes nodes = running();
        nodes.node(0).records.level().onLowestVersion(NodeStateChannel.SINCE_VERSION);
        nodes.runSeconds(3);
        nodes.crash(0, 1, 2);
        final FeatureLevel level = nodes.start(1).records.level();
        level.onLowestVersion(0);

        assertEquals(FeatureLevel.AUTOMATIC_FLOOR, level.floor());
    }

    @Test
    void theLevelIsTheLastVersionOfTheOldestMemberAlsoWhileThatIsDown()
    {
        final GateNodes nodes = running();
        assertEquals(FeatureLevel.RELEASE_2_0, nodes.level(0).get());
        nodes.crash(0, 1, 2);
        nodes.start(0);
        assertEquals(FeatureLevel.RELEASE_2_0, nodes.level(0).get());

        nodes.start(2).oldVersion = FeatureLevel.RELEASE_1_0;
        nodes.runSeconds(1);
        nodes.crash(0, 2);
        nodes.start(0);

        assertEquals(FeatureLevel.RELEASE_1_0, nodes.level(0).get());
    }

    @Test
    void aMemberThatHasNeverBeenHeardCountsAsOld()
    {
        final GateNodes nodes = running();
        nodes.crash(2);
        nodes.replace(2);
        nodes.start(0);
        nodes.runSeconds(3);

        assertFalse(nodes.level(0).require(FeatureLevel.RELEASE_1_0));
    }

    @Test
    void aDowngradeIsPossibleUntilAFeatureIsRequired()
    {
        final GateNodes nodes = running();
        nodes.level(0).onLowestVersion(FeatureLevel.RELEASE_1_1);
        final GateNodes.Node old = nodes.start(2);
        old.oldVersion = 5;
        nodes.runSeconds(3);
        assertEquals(0b011, old.votesFrom);
        assertFalse(nodes.level(0).require(FeatureLevel.RELEASE_1_0));

        assertTakesPart(nodes, 2);
        assertTrue(nodes.level(0).require(FeatureLevel.RELEASE_1_1));
        nodes.runSeconds(1);
        nodes.start(2).oldVersion = FeatureLevel.RELEASE_1_0;
        nodes.runSeconds(3);

        assertEquals(MemberSet.of(2), nodes.node(1).gate.refused());
        assertEquals(FeatureLevel.RELEASE_1_1, nodes.level(1).get());
    }

    @Test
    void theFileOfRelease100OpensAndItsPeersCountAsOld() throws IOException
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.revert(0, RELEASED_FILE.getBytes(StandardCharsets.US_ASCII));
        nodes.lives[0] = 1;
        nodes.start(0);
        assertEquals(5, nodes.level(0).get());

        // The file has a mark of member 2, whose directory here is empty.
        assertOutdated(nodes, 2);
    }

    @Test
    void aMemberThatIsDownIsNotKnownToBeOlder()
    {
        final FeatureLevel level = new FeatureLevel();
        level.raiseTo(4);
        level.onLowestVersion(0);
        assertFalse(level.hasMemberBefore(5));

        level.onLowestVersion(4);
        assertTrue(level.hasMemberBefore(5));

        level.onLowestVersion(5);
        assertFalse(level.hasMemberBefore(5));
    }

    @Test
    void aMemberBelowTheLevelIsCutOffUntilItIsUpgraded()
    {
        final GateNodes nodes = running();
        nodes.node(0).records.level().raiseTo(5);
        nodes.runSeconds(3);
        final GateNodes.Node old = nodes.start(2);
        old.oldVersion = 4;
        nodes.runSeconds(1);
        old.votesFrom = MemberSet.EMPTY;
        nodes.node(0).votesFrom = MemberSet.EMPTY;
        nodes.runSeconds(3);

        assertEquals(MemberSet.EMPTY, old.votesFrom);
        assertEquals(MemberSet.of(1), nodes.node(0).votesFrom);
        assertEquals(MemberSet.of(2), nodes.node(0).gate.refused());

        old.oldVersion = 5;
        nodes.runSeconds(5);

        assertEquals(0b011, old.votesFrom);
        assertEquals(0b110, nodes.node(0).votesFrom);
        assertEquals(MemberSet.EMPTY, nodes.node(0).gate.refused());
    }

    @Test
    void aDoubtAboutTheTimeSurvivesACrashAndReachesAPeerThatWasDown()
    {
        final long throughNs = TimeUnit.DAYS.toNanos(20_000);
        final GateNodes nodes = running();
        nodes.crash(1, 2);
        nodes.node(0).unchecked.merge(throughNs, 2, 3);
        nodes.runSeconds(1);
        nodes.start(0);
        final UncheckedTime unchecked = nodes.start(2).unchecked;
        nodes.runSeconds(1);

        assertEquals(List.of(throughNs, 2L, 3L), List.of(unchecked.throughNs(), unchecked.endNs(), unchecked.lagNs()));
    }

    @Test
    void theFirstMemberThatIsUpgradedAfterARollbackOfAllAcceptsItsPeers()
    {
        final GateNodes nodes = running();
        nodes.node(0).records.level().raiseTo(5);
        nodes.runSeconds(3);
        nodes.crash(0, 1, 2);
        IntStream.range(0, 3).forEach(id -> nodes.lives[id]++);
        nodes.start(1).oldVersion = 4;
        nodes.start(2).oldVersion = 4;

        assertTakesPart(nodes, 0);
        assertTakesPart(nodes, 0);
        assertEquals(0, nodes.level(0).get());
    }

    @Test
    void aMemberThatWasRolledBackAloneLearnsTheLevelAgain()
    {
        final GateNodes nodes = running();
        nodes.node(0).records.level().raiseTo(5);
        nodes.runSeconds(3);
        nodes.lives[0]++;

        assertTakesPart(nodes, 0);
        assertEquals(5, nodes.level(0).floor());
    }
}

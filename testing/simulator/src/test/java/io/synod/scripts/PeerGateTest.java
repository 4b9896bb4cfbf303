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
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.simulator.mutant.TestScript;

import static io.synod.member.peers.FeatureLevel.CURRENT;
import static io.synod.member.peers.FeatureLevel.PREVIOUS;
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
    private static final int TOO_OLD = PREVIOUS - 1;

    /** A file without versions, volumes and journals. */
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
    void aDirectoryThatHasLostItsFileDoesNotVote() throws IOException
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
    void theLevelRisesWithTheLastMemberAndSurvivesACrash()
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.startAll(CURRENT, CURRENT, PREVIOUS);
        assertEquals(0b011, nodes.node(2).votesFrom);
        assertFalse(nodes.level(0).isCurrent());

        assertTakesPart(nodes, 2);
        assertTrue(nodes.level(0).isCurrent());

        nodes.crash(0, 1, 2);
        nodes.replace(2);
        assertTrue(nodes.start(1).records.level().isCurrent());
    }

    @Test
    void anUpgradedMemberCountsWhileItIsDownAndLaterLearnsTheLevelFromAnyPeer()
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.startAll(CURRENT, CURRENT, PREVIOUS);
        nodes.crash(1);
        nodes.start(0);
        nodes.start(2);
        nodes.runSeconds(1);
        assertTrue(nodes.level(0).isCurrent());

        nodes.crash(2);
        nodes.start(1);
        nodes.runSeconds(1);
        assertTrue(nodes.level(1).isCurrent());
    }

    @Test
    void aReplacementThatHasNeverBeenHeardCountsAsOld()
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.startAll(CURRENT, PREVIOUS, CURRENT);
        nodes.crash(2);
        nodes.replace(2);
        nodes.start(0);
        nodes.start(1);
        nodes.runSeconds(3);

        assertFalse(nodes.level(0).isCurrent());
    }

    @Test
    void aMemberThatHasMissedAnAdditionDoesNotRaiseTheLevel()
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.start(2);
        nodes.changeAbsentMembers(1);
        nodes.start(0);
        nodes.start(1);
        nodes.runSeconds(11);
        assertFalse(nodes.level(2).isCurrent());

        nodes.changeAbsentMembers(0);
        nodes.start(2);
        nodes.runSeconds(3);
        assertTrue(nodes.level(2).isCurrent());
    }

    @Test
    void thePreviousLevelIsAnnouncedOnlyAfterHearingAllMembers() throws IOException
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.start(0);
        nodes.start(1).oldVersion = PREVIOUS;
        nodes.runSeconds(3);
        assertEquals(List.of(0, 0), List.of(nodes.storedLevel(0), nodes.storedLevel(1)));

        nodes.start(2).oldVersion = PREVIOUS;
        nodes.runSeconds(3);
        assertEquals(PREVIOUS, nodes.storedLevel(0));
    }

    @Test
    void aMemberStopsAmongPeersThatAreTooOldAndNamesTheWay() throws IOException
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.startAll(CURRENT, TOO_OLD, TOO_OLD);

        final String message = nodes.node(0).fault.getMessage();
        assertTrue(message.contains("member 1 runs a release before 1.1.0: upgrade every member to 1.1.0 first, or " +
            "stop all members and start them with 2.0.0"), message);
        assertEquals(MemberSet.EMPTY, nodes.node(0).votesFrom);
        assertEquals(0, nodes.storedLevel(0));

        nodes.startAll();
        assertTakesPart(nodes, 0);
        assertTrue(nodes.level(0).isCurrent());
    }

    @Test
    void aMemberThatIsTooOldDoesNotStopAnUpgradedMajority()
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.start(0);
        nodes.start(1);
        nodes.runSeconds(1);
        nodes.start(2).oldVersion = TOO_OLD;
        nodes.runSeconds(3);

        assertNull(nodes.node(0).fault);
        assertEquals(MemberSet.of(1), nodes.node(0).votesFrom);
        assertEquals(MemberSet.of(2), nodes.node(0).gate.refused());
        assertTrue(nodes.node(0).gate.whyRefused(2).contains("upgrade every member to 1.1.0 first"));
    }

    @Test
    void aDamagedFrameStopsNoMember()
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.start(0);
        nodes.start(1).isGarbled = true;
        nodes.runSeconds(1);

        assertNull(nodes.node(0).fault);
    }

    @Test
    void aFileWithAnOldLevelOpensAndIsChecked() throws IOException
    {
        final GateNodes nodes = new GateNodes(root);
        nodes.revert(0, RELEASED_FILE.getBytes(StandardCharsets.US_ASCII));
        nodes.lives[0] = 1;
        nodes.start(0);

        assertEquals(List.of(PREVIOUS, 5), List.of(nodes.level(0).get(), nodes.storedLevel(0)));
        // The file has a mark of member 2, whose directory here is empty.
        assertOutdated(nodes, 2);
    }

    @Test
    void aMemberBelowTheLevelIsCutOffUntilItIsUpgraded()
    {
        final GateNodes nodes = running();
        final GateNodes.Node old = nodes.start(2);
        old.oldVersion = TOO_OLD;
        nodes.runSeconds(1);
        old.votesFrom = MemberSet.EMPTY;
        nodes.node(0).votesFrom = MemberSet.EMPTY;
        nodes.runSeconds(3);

        assertEquals(MemberSet.EMPTY, old.votesFrom);
        assertEquals(MemberSet.of(1), nodes.node(0).votesFrom);
        assertEquals(MemberSet.of(2), nodes.node(0).gate.refused());

        old.oldVersion = 0;
        nodes.runSeconds(5);

        assertEquals(0b011, old.votesFrom);
        assertEquals(0b110, nodes.node(0).votesFrom);
        assertEquals(MemberSet.EMPTY, nodes.node(0).gate.refused());
    }

    @Test
    void thePreviousReleaseIsRefusedOnceAllMembersAreUpgraded()
    {
        final GateNodes nodes = running();
        nodes.start(2).oldVersion = PREVIOUS;
        nodes.runSeconds(3);

        assertEquals(MemberSet.of(2), nodes.node(0).gate.refused());
        assertTrue(nodes.node(0).gate.whyRefused(2).contains("start that member with 2.0.0"));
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
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.protocol.Ballot;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.Probe;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the doctor makes of what it is told. */
final class DiagnosisTest
{
    private static final int FOLLOWER = 0;
    private static final int CANDIDATE = 1;
    private static final int LEADER = 2;
    private static final long EVERYBODY = 0b111;

    @Test
    void findsNothingInAHealthyCluster()
    {
        assertEquals(List.of(), Diagnosis.of(healthy(), healthy(), Probes.NONE));
    }

    @Test
    void namesAnOutdatedMemberAndTheWayToUpgradeIt()
    {
        final List<Answer> answers =
            List.of(healthy().get(0), healthy().get(1), new Answer(address(2), Reach.OUTDATED, null));

        final String symptoms = Diagnosis.of(answers, answers, Probes.NONE).toString();

        assertTrue(symptoms.matches(".*member 2 at .* before 1.1.0.*upgrade all members to 1.1.0.*"), symptoms);
    }

    @Test
    void aClusterThatServesTheNetworkWithoutCredentialsIsHealthyOnlyIfAMemberHadToBeToldSo()
    {
        final List<Answer> answers = healthy().stream().map(answer ->
            new Answer(new MemberAddress(answer.address().memberId(), "192.0.2.1", answer.address().port()),
            Reach.ANSWERED, answer.status())).toList();
        answers.forEach(answer -> answer.status().release = "1.1.0");
        assertTrue(Diagnosis.of(answers, answers, Probes.NONE).get(0).found().contains("without credentials"));

        answers.forEach(answer -> answer.status().release = "2.0.0");
        assertEquals(List.of(), Diagnosis.of(answers, answers, Probes.NONE));
    }

    @Test
    void advisesRecoveryOnlyIfTheMembersWithDataCannotBeAMajority()
    {
        final MemberStatus survivor = status(FOLLOWER);
        survivor.acceptedThrough = 5;
        final List<Answer> twoEmpty = List.of(answer(0, survivor), silent(1), silent(2));
        final Probes both = new Probes("synod", Map.of(1, waiting(1), 2, waiting(2)), Set.of());

        final List<Symptom> lost = Diagnosis.of(twoEmpty, twoEmpty, both);
        assertTrue(lost.get(0).toString().matches(".*members 1, 2 run with an empty .*stop all .*'synod recover'.*"),
            lost.toString());
        assertTrue(lost.stream().noneMatch(symptom -> symptom.toString().contains("synod member replace 1")));

        final List<Answer> oneEmpty = List.of(answer(0, survivor), silent(1), dead(2));
        final Probes one = new Probes("synod", Map.of(1, waiting(1)), Set.of());
        assertTrue(Diagnosis.of(oneEmpty, oneEmpty, one).get(0).toString().contains("start the stopped members"));

        survivor.acceptedThrough = 0;
        assertTrue(Diagnosis.of(twoEmpty, twoEmpty, both).get(0).means().contains("for the first election"));
    }

    private static Probe.Result waiting(final int memberId)
    {
        return new Probe.Result(Probe.Reach.ANSWERED, new Probe.Reply(memberId, "synod", 0b001, null));
    }

    @Test
    void saysWhyNobodyLeads()
    {
        final List<Answer> alone = List.of(answer(0, status(CANDIDATE)), dead(1), dead(2));
        final List<Symptom> symptoms = Diagnosis.of(alone, alone, Probes.NONE);
        assertEquals("there is no leader", symptoms.get(0).found());
        assertTrue(symptoms.get(0).means().startsWith("1 of 3 members are reachable, but a majority is 2"),
            symptoms.toString());

        final List<Answer> forming =
            List.of(silent(0), silent(1), dead(2));
        assertTrue(Diagnosis.of(forming, forming, Probes.NONE).get(0).means().contains("needs all its members"));

        final List<Answer> candidates = healthy();
        candidates.get(2).status().role = CANDIDATE;
        final List<Answer> later = healthy();
        later.get(2).status().role = CANDIDATE;
        later.get(2).status().campaigns = 4;
        assertTrue(Diagnosis.of(candidates, later, Probes.NONE).get(0).means().startsWith("there were 4 elections"));
    }

    @Test
    void advisesRecoveryAndNoReplacementWithoutAMajority()
    {
        final Probe.Result refused = new Probe.Result(Probe.Reach.REFUSED, null);
        final Probes probes = new Probes("synod", Map.of(1, refused, 2, refused), Set.of());
        final List<Answer> alone = List.of(answer(0, status(CANDIDATE)), dead(1), dead(2));
        alone.get(0).status().leaderBallot = Ballot.NONE;
        alone.get(0).status().namedLogs = new NamedLogsStatus(1, 0, 1, 0, 1, 0, 0, 0,
            List.of(new LogNote(LogNote.Kind.NO_MAJORITY, "orders", "unreachable: 1, 2", 0)));

        final List<String> remedies = Diagnosis.of(alone, alone, probes).stream().map(Symptom::remedy).toList();

        assertEquals(2, remedies.stream().filter(remedy -> remedy.contains("'synod recover'")).count());
        assertTrue(remedies.stream().noneMatch(remedy -> remedy.matches(".*(member replace|log recover).*")),
            remedies.toString());
    }

    @Test
    void countsMembersThatWereNotAsked()
    {
        final List<Answer> leaderAlone = List.of(healthy().get(2));
        assertEquals(List.of("members 0, 1 were not asked: the cluster has members 0, 1, 2"),
            found(Diagnosis.of(leaderAlone, leaderAlone, Probes.NONE)));
        final List<Answer> followerAlone = List.of(healthy().get(0));
        assertEquals(List.of("members 1, 2 were not asked: the cluster has members 0, 1, 2"),
            found(Diagnosis.of(followerAlone, followerAlone, Probes.NONE)));

        final List<Answer> lastOne = List.of(answer(0, status(CANDIDATE)));
        lastOne.get(0).status().leaderBallot = Ballot.NONE;
        for (int id = 1; id < 3; id++)
        {
            lastOne.get(0).status().peers.set(id, new MemberStatus.Peer(id, false, 0, Ballot.NONE, 0, 0));
        }
        final List<Symptom> symptoms = Diagnosis.of(lastOne, lastOne, Probes.NONE);
        assertEquals("the others do not hear 1, 2: stopped or unreachable", symptoms.get(0).means());
        assertTrue(symptoms.get(1).means().startsWith("1 of 3 members are reachable, but a majority is 2"),
            symptoms.toString());
    }

    @Test
    void namesWhoIsNoMember()
    {
        final List<Answer> answers = healthy();
        answers.add(dead(7));
        assertEquals(List.of("member 7 is in --members, and not in the cluster: the cluster has members 0, 1, 2"),
            found(Diagnosis.of(answers, answers, Probes.NONE)));
    }

    @Test
    void suspectsARefusalIfAllAreSilent()
    {
        final List<Answer> silent = List.of(silent(0), silent(1), silent(2));
        final List<Symptom> symptoms = Diagnosis.of(silent, silent, Probes.NONE);
        assertEquals(List.of("3 of 3 members are reachable, but none answers"), found(symptoms));
        assertTrue(symptoms.get(0).means().startsWith("either they reject this client"), symptoms.toString());
        assertTrue(symptoms.get(0).remedy().startsWith("compare --cluster-name"), symptoms.toString());
    }

    @Test
    void suspectsARefusalIfOthersHearWhoIsSilent()
    {
        final List<Answer> answers = healthy();
        answers.set(0, silent(0));
        final List<Symptom> symptoms = Diagnosis.of(answers, answers, Probes.NONE);
        assertEquals(List.of("member 0 at 127.0.0.1:20110 is reachable, but sends no status"), found(symptoms));
        assertTrue(symptoms.get(0).means().startsWith("other members hear it, so it is running"), symptoms.toString());
    }

    @Test
    void aWrongAddressIsNamedBeforeFirewalls()
    {
        final List<Answer> answers = healthy();
        hears(answers.get(0).status(), 0, 0b011);
        answers.get(0).status().members = "0=a:1,1=a:2,2=a:3";
        answers.get(1).status().members = "0=a:1,1=a:2,2=a:3";
        answers.get(2).status().members = "0=a:9,1=a:2,2=A:3";
        final List<Symptom> symptoms = Diagnosis.of(healthy(), answers, Probes.NONE);
        assertEquals(List.of("the link between members 0 and 2 is one-way: 2 hears 0, but 0 does not hear 2"),
            found(symptoms));
        assertEquals("--members has different addresses for member 0: a:1 (member 0, member 1); a:9 (member 2)",
            symptoms.get(0).means());

        answers.set(0, silent(0));
        assertEquals("--members has different addresses for member 0: 127.0.0.1:20110 (this command); " +
            "a:1 (member 1); a:9 (member 2)", Diagnosis.of(answers, answers, Probes.NONE).get(0).means());
    }

    @Test
    void machinesWithManyNamesAreHealthy()
    {
        final List<Answer> answers = healthy();
        answers.get(0).status().members = "0=localhost:1,1=a:2,2=a:3";
        answers.get(1).status().members = "0=127.0.0.1:1,1=a:2,2=a:3";
        assertEquals(List.of(), Diagnosis.of(answers, answers, Probes.NONE));
    }

    @Test
    void namesMembersThatCountOthers()
    {
        final List<Answer> answers = healthy();
        answers.get(0).status().members = "0=a:1,1=a:2,2=a:3";
        answers.get(1).status().members = "0=a:1,1=a:2";
        assertEquals(List.of("the members were started with different --members: 0, 1, 2 (at 0); 0, 1 (at 1)"),
            found(Diagnosis.of(answers, answers, Probes.NONE)));
    }

    @Test
    void namesTheLinkThatIsOneWay()
    {
        final List<Answer> answers = healthy();
        hears(answers.get(0).status(), 0, 0b011);
        final List<Symptom> symptoms = Diagnosis.of(healthy(), answers, Probes.NONE);
        assertEquals(1, symptoms.size(), symptoms.toString());
        assertEquals("the link between members 0 and 2 is one-way: 2 hears 0, but 0 does not hear 2",
            symptoms.get(0).found());
    }

    @Test
    void namesTheLinkThatIsCut()
    {
        final List<Answer> answers = healthy();
        hears(answers.get(0).status(), 0, 0b011);
        hears(answers.get(2).status(), 2, 0b110);
        assertEquals(List.of("members 0 and 2 do not hear each other"), found(Diagnosis.of(healthy(), answers,
            Probes.NONE)));
    }

    @Test
    void namesTheDiskThatStandsStill()
    {
        final List<Answer> answers = healthy();
        answers.get(1).status().durablePosition = 1000;
        assertEquals(List.of("the disk of member 1 is stalled: 3.0 KiB are written but not synced"),
            found(Diagnosis.of(answers, answers, Probes.NONE)));
    }

    @Test
    void aMemberThatKnowsItsCauseIsNotDiagnosedFromOutside()
    {
        final List<Answer> answers = healthy();
        final MemberStatus status = answers.get(1).status();
        status.decidedSequence = 50;
        status.hasHole = true;
        status.isJournalFull = true;
        status.durablePosition = 1000;
        status.alarms = List.of(
            new Alarm(AlarmKind.DISK_FULL, 35_000, "only 4096 bytes are free"),
            new Alarm(AlarmKind.LOW_ROOM, 40_000, "2 MiB are free, and it may need 8 MiB soon; its whole log is kept"),
            new Alarm(AlarmKind.ERRORS, 10, "an error is no finding"));
        final List<Symptom> symptoms = Diagnosis.of(answers, answers, Probes.NONE);
        assertEquals(List.of("member 1 has a full disk, for 35 s now, and is behind by 50 commands: " +
            "only 4096 bytes are free; its whole log is kept"), found(symptoms));
        assertTrue(symptoms.get(0).remedy().startsWith("free space"), symptoms.toString());
    }

    @Test
    void aPlainDatagramTellsWhySomebodyIsSilent()
    {
        final List<Answer> answers = healthy();
        answers.set(1, dead(1));
        for (final Answer answer : List.of(answers.get(0), answers.get(2)))
        {
            answer.status().peers.set(1, new MemberStatus.Peer(1, false, 0, Ballot.NONE, 0, 0));
            hears(answer.status(), answer.address().memberId(), 0b101);
        }
        final String who = "member 1 at 127.0.0.1:20120 ";
        assertEquals(who + "does not answer: no process is listening there",
            silence(answers, new Probe.Result(Probe.Reach.REFUSED, null)));
        assertEquals(who + "does not answer, but its machine does", silence(answers, Probe.Result.SILENT));
        assertEquals(who + "is waiting for members 0", silence(answers, replies("synod", 1, null)));
        assertEquals(who + "belongs to cluster 'other', and not to 'synod'",
            silence(answers, replies("other", 0, null)));
        assertEquals("member 1 has a stalled disk, for 5 s now: a write does not return",
            silence(answers, replies("synod", 0, new Alarm(AlarmKind.DISK_STALLED, 5000, "a write does not return"))));
    }

    @Test
    void oneMemberOfAnotherClusterDoesNotSpeakForAll()
    {
        final List<Answer> silent = List.of(silent(0), silent(1));
        final String all =
            "the members at these addresses belong to cluster 'other', and this command asks for 'synod'";
        final Probe.Result other = replies("other", 0, null);
        assertEquals(List.of(all), found(Diagnosis.of(
            silent, silent, new Probes("synod", Map.of(0, other, 1, other), Set.of()))));
        assertEquals(
            List.of("2 of 2 members are reachable, but none answers",
                "member 0 at 127.0.0.1:20110 is waiting for members 1",
                "member 1 at 127.0.0.1:20120 belongs to cluster 'other', and not to 'synod'"),
            found(Diagnosis.of(silent, silent, new Probes(
                "synod", Map.of(0, new Probe.Result(Probe.Reach.ANSWERED, new Probe.Reply(0, "synod", 0b10, null)),
                    1, other), Set.of()))));
    }

    private static Probe.Result replies(final String clusterName, final long notMet, final Alarm alarm)
    {
        return new Probe.Result(Probe.Reach.ANSWERED, new Probe.Reply(1, clusterName, notMet, alarm));
    }

    private static String silence(final List<Answer> answers, final Probe.Result result)
    {
        return Diagnosis.of(answers, answers, new Probes("synod", Map.of(1, result), Set.of(1))).get(0).found();
    }

    @Test
    void namesWhoIsBehindAndWhetherItMoves()
    {
        final List<Answer> before = healthy();
        before.get(1).status().decidedSequence = 50;
        final List<Answer> now = healthy();
        now.get(1).status().decidedSequence = 70;
        assertEquals(List.of("member 1 is behind by 30 commands, and has caught up by 20 during this check"),
            found(Diagnosis.of(before, now, Probes.NONE)));
        assertEquals(List.of("member 1 is behind by 50 commands, and is making no progress"),
            found(Diagnosis.of(before, before, Probes.NONE)));
    }

    @Test
    void namesWhatIsDamagedMissingOrFull()
    {
        final List<Answer> answers = healthy();
        final MemberStatus status = answers.get(0).status();
        status.faultySlots = 2;
        status.hasHole = true;
        status.isJournalFull = true;
        assertEquals(List.of(
            "member 0 has no free space in its journal",
            "member 0 has 2 damaged slots in its journal",
            "member 0 has a gap in its log that is not being filled"), found(Diagnosis.of(answers, answers,
                Probes.NONE)));
    }

    @Test
    void noticesChangesOfLeadershipAndOtherSettings()
    {
        final List<Answer> now = healthy();
        now.get(2).status().role = FOLLOWER;
        now.get(1).status().role = LEADER;
        now.get(1).status().leaderBallot = Ballot.pack(4, 1);
        now.get(0).status().durability = 2;
        now.get(0).status().refusedFrames = 5;
        assertEquals(List.of(
            "leadership moved from member 2 to member 1 during this check",
            "member 0 rejects frames: 5 during this check",
            "the members differ in durability: written on 0, flushed on the others"),
            found(Diagnosis.of(healthy(), now, Probes.NONE)));
    }

    private static List<String> found(final List<Symptom> symptoms)
    {
        return symptoms.stream().map(Symptom::found).toList();
    }

    @Test
    void notesTheMemberThatAloneRetainsManyCommands()
    {
        assertEquals(Optional.empty(), RetainedCommands.note(healthy()), "no member reports its log");
        assertEquals(Optional.empty(), RetainedCommands.note(retainingFrom(1, 50, 1)));
        assertEquals(Optional.empty(), RetainedCommands.note(retainingFrom(11, 1, 50)));
        assertEquals(Optional.empty(), RetainedCommands.note(retainingFrom(101, 101, 101)));
        final String note = RetainedCommands.note(retainingFrom(60, 1, 50)).orElseThrow();
        assertTrue(note.contains("only member 1 retains commands 1 to 49."), note);
    }

    private static List<Answer> retainingFrom(final long... firstSequences)
    {
        final List<Answer> answers = healthy();
        for (int id = 0; id < answers.size(); id++)
        {
            answers.get(id).status().log =
                new LogStatus(firstSequences[id], 0, 0, 0, 0, 0, 0, 0, 0, SnapshotOutcome.NONE);
        }
        return answers;
    }

    private static List<Answer> healthy()
    {
        final List<Answer> answers = new ArrayList<>();
        for (int id = 0; id < 3; id++)
        {
            answers.add(answer(id, status(id == 2 ? LEADER : FOLLOWER)));
        }
        return answers;
    }

    private static MemberStatus status(final int role)
    {
        final MemberStatus status = new MemberStatus();
        status.role = role;
        status.durability = 1;
        status.leaderBallot = Ballot.pack(3, 2);
        status.decidedSequence = 100;
        status.decidedThrough = 10;
        status.tailPosition = 4096;
        status.durablePosition = 4096;
        for (int id = 0; id < 3; id++)
        {
            status.peers.add(new MemberStatus.Peer(id, true, EVERYBODY, status.leaderBallot, 10, 10));
        }
        return status;
    }

    private static void hears(final MemberStatus status, final int ownId, final long members)
    {
        status.peers.set(ownId, new MemberStatus.Peer(ownId, true, members, status.leaderBallot, 10, 10));
    }

    private static Answer answer(final int memberId, final MemberStatus status)
    {
        return new Answer(address(memberId), Reach.ANSWERED, status);
    }

    private static Answer dead(final int memberId)
    {
        return new Answer(address(memberId), Reach.NOBODY, null);
    }

    private static Answer silent(final int memberId)
    {
        return new Answer(address(memberId), Reach.SILENT, null);
    }

    private static MemberAddress address(final int memberId)
    {
        return new MemberAddress(memberId, "127.0.0.1", 20_110 + 10 * memberId);
    }
}

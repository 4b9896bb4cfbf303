// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

import io.synod.transport.client.MemberStatus;

/** Finds what is wrong with a cluster from the answers of its members at two times. Does no input or output. */
public final class Diagnosis
{
    private final List<MemberAnswer> before;
    private final List<MemberAnswer> now;
    private final List<Symptom> symptoms = new ArrayList<>();
    private final Roster roster;
    private final MemberLists lists;
    private final Probes probes;

    private Diagnosis(final List<MemberAnswer> before, final List<MemberAnswer> now, final Probes probes)
    {
        this.probes = probes;
        this.before = before;
        this.now = now;
        roster = new Roster(now);
        lists = new MemberLists(now);
    }

    /**
     * Compares earlier and later answers of the same members, both in the order of their ids. The probes are of those
     * that gave no later answer. Returns what is wrong, the most serious first.
     */
    public static List<Symptom> of(
        final List<? extends MemberAnswer> before, final List<? extends MemberAnswer> now, final Probes probes)
    {
        return new Diagnosis(List.copyOf(before), List.copyOf(now), probes).look();
    }

    private List<Symptom> look()
    {
        roster.look(symptoms);
        lists.look(symptoms);
        if (isRefused())
        {
            symptoms.add(refused());
        }
        else
        {
            lookAtLeadership();
        }
        now.stream().filter(answer -> answer.status() == null).forEach(this::lookAtSilence);
        new KeyDiagnosis(now).look(symptoms);
        new LinkDiagnosis(now, lists, symptoms).look();
        for (int i = 0; i < now.size(); i++)
        {
            if (now.get(i).status() != null)
            {
                new MemberDiagnosis(now.get(i), before.get(i).status(), StatusWords.decidedSequence(before), symptoms)
                    .look();
            }
        }
        lookAtDurability();
        return symptoms;
    }

    /**
     * Whether members are reachable, but none answers. The cluster may be healthy then, and refuse only this client.
     */
    private boolean isRefused()
    {
        return roster.present() > 0 && roster.answering() == 0;
    }

    private Symptom refused()
    {
        final Symptom otherCluster = probes.otherCluster();
        if (otherCluster != null)
        {
            return otherCluster;
        }
        return new Symptom(
            roster.present() + " of " + now.size() + " members are there, and none of them answers",
            "they may refuse this client; or they have not met each other yet: before a cluster's first election all " +
                "its members have to meet",
            "compare --cluster-name, the ids in --members and the version with theirs, and see that they reach " +
                "--response-host; else start all members: each says for whom it waits");
    }

    private void lookAtLeadership()
    {
        final long leaders = now.stream()
            .filter(answer -> answer.status() != null && answer.status().role() == MemberStatus.Role.LEADER).count();
        if (leaders == 0 && !roster.isLedByOneNotAsked())
        {
            symptoms.add(noLeader());
        }
        else if (leaders > 1)
        {
            symptoms.add(new Symptom(
                leaders + " members say that they lead",
                "only the one with the greatest ballot gets anything decided; the others are cut off, and step down " +
                    "when they notice",
                "if it stays so, look at the links between them"));
        }
        final MemberAnswer then = StatusWords.leader(before);
        final MemberAnswer leader = StatusWords.leader(now);
        if (then != null && leader != null && then.status().leaderBallot != leader.status().leaderBallot)
        {
            symptoms.add(new Symptom(
                "leadership went from member " + then.address().memberId() + " to member " +
                    leader.address().memberId() + " between two looks",
                "each change costs clients a few hundred milliseconds",
                "if it happens often: processors or disks stall longer than timing.leaderTimeout; raise it, or find " +
                    "the cause"));
        }
    }

    private Symptom noLeader()
    {
        final int quorum = roster.quorum();
        final int answering = roster.answering();
        final int present = roster.present();
        final String found = "no member leads";
        if (present < quorum)
        {
            return new Symptom(found,
                present + " of " + roster.size() + " members are there, and it takes " + quorum +
                    ": nothing can be appended; what is decided can still be read",
                "start the others, with the directories that they had");
        }
        if (answering < quorum)
        {
            return new Symptom(found,
                "only " + answering + (answering == 1 ? " member takes" : " members take") + " part, and it takes " +
                    quorum + "; before a cluster's first election all its members have to meet",
                "start all members; each says for whom it waits");
        }
        final long campaigns = campaignsOf(now) - campaignsOf(before);
        return new Symptom(found,
            campaigns > 0 ? "there were " + campaigns + " campaigns meanwhile, and none was won" :
                "no member campaigns now: an election is about to begin, or no member hears a quorum",
            "ask again; if it stays so, look at the links below, and at disks that stand still");
    }

    private static long campaignsOf(final List<MemberAnswer> answers)
    {
        return answers.stream().filter(answer -> answer.status() != null)
            .mapToLong(answer -> answer.status().campaigns).sum();
    }

    private void lookAtSilence(final MemberAnswer answer)
    {
        if (roster.isStranger(answer) || isRefused() && probes.otherCluster() != null)
        {
            return;
        }
        final String who = "member " + answer.address().memberId() + " at " + answer.address().endpoint();
        final Symptom sure = probes.of(answer, who, "start it with the directory it had. If that is lost, start it " +
            "with --join and an empty one, and type " + replace(answer));
        if (sure != null)
        {
            symptoms.add(sure);
            return;
        }
        final Symptom unknownSecret = new KeyDiagnosis(now).ofSilent(answer, who);
        if (unknownSecret != null)
        {
            symptoms.add(unknownSecret);
        }
        else if (!answer.isThere() || !isRefused())
        {
            guessAtSilence(answer, who);
        }
    }

    private void guessAtSilence(final MemberAnswer answer, final String who)
    {
        final String differences = roster.isHeard(answer) ? lists.differencesFrom(answer.address()) :
            answer.isThere() ? lists.differencesAbout(answer.address().memberId()) : null;
        if (differences != null)
        {
            symptoms.add(new Symptom(
                who + (answer.isThere() ? " is there, and says nothing" : " does not answer"),
                differences,
                "give all the same --members: the address at which that member listens"));
        }
        else if (roster.isHeard(answer))
        {
            symptoms.add(new Symptom(
                who + (answer.isThere() ? " is there, and says nothing" : " does not answer"),
                "other members hear it, so it runs; but UDP between here and there is cut, or it refuses this client",
                "compare its id and address in --members with what it was started with, and see that it reaches " +
                    "--response-host"));
        }
        else if (probes.standsStill(answer))
        {
            symptoms.add(Probes.standStill(who));
        }
        else if (!answer.isThere())
        {
            symptoms.add(new Symptom(
                who + " does not answer",
                "its machine is down, or UDP between here and there is cut, or its process stands still, as with a " +
                    "disk that does not answer; the others go on as long as they are " + roster.quorum(),
                "look there: 'synod status --dir DIR' says whether it runs, 'dmesg' what the disk does; start it " +
                    "with the directory it had. If that is lost, start it with --join and an empty one, and type " +
                    replace(answer)));
        }
        else
        {
            symptoms.add(new Symptom(
                who + " is there, and says nothing",
                "it waits for members that it has not met, or to be admitted; or it refuses this client, or its " +
                    "process stands still",
                "if it was started with --join, type " + replace(answer) + "; else its output says for whom it " +
                    "waits, and 'synod status --dir DIR' there says more"));
        }
    }

    private static String replace(final MemberAnswer answer)
    {
        return "'synod member replace " + answer.address().memberId() + " --members ...'";
    }

    private void lookAtDurability()
    {
        final StringJoiner written = new StringJoiner(", ");
        int flushed = 0;
        for (final MemberAnswer answer : now)
        {
            final MemberStatus status = answer.status();
            if (status != null && status.durability() == MemberStatus.Durability.FLUSHED)
            {
                flushed++;
            }
            else if (status != null)
            {
                written.add(Integer.toString(answer.address().memberId()));
            }
        }
        if (flushed > 0 && written.length() > 0)
        {
            symptoms.add(new Symptom(
                "the members differ in durability: written on " + written + ", flushed on the others",
                "an acknowledgement promises what the weakest of a quorum has done",
                "start all with the same --durability"));
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.ArrayList;
import java.util.List;

import io.synod.annotation.Internal;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberStatus;

/** Finds a cluster's problems for {@code synod doctor}, from two rounds of status requests. It does no I/O. */
@Internal
public final class Diagnosis
{
    private final List<MemberAnswer> before;
    private final List<MemberAnswer> now;
    private final List<Symptom> symptoms = new ArrayList<>();
    private final ReportedMembers members;
    private final MemberLists lists;
    private final Probes probes;
    /** The voters that run with an empty data directory, and so cannot vote. */
    private final long emptied;

    private Diagnosis(final List<MemberAnswer> before, final List<MemberAnswer> now, final Probes probes)
    {
        this.probes = probes;
        this.before = before;
        this.now = now;
        members = new ReportedMembers(now);
        lists = new MemberLists(now);
        emptied = members.emptied(probes.waiting());
    }

    /**
     * Compares earlier and later answers of the same members, both in the order of their ids. {@code probes} has the
     * results of probing the members that gave no later answer. Returns the findings, the most serious first.
     */
    public static List<Symptom> of(
        final List<? extends MemberAnswer> before, final List<? extends MemberAnswer> now, final Probes probes)
    {
        return new Diagnosis(List.copyOf(before), List.copyOf(now), probes).diagnose();
    }

    private List<Symptom> diagnose()
    {
        members.diagnose(symptoms);
        lists.diagnose(symptoms);
        if (isRefused())
        {
            if (now.stream().noneMatch(MemberAnswer::isOutdated))
            {
                symptoms.add(refused());
            }
        }
        else
        {
            checkLeadership();
        }
        now.stream().filter(answer -> answer.status() == null).forEach(this::checkSilence);
        Redundancy.of(members.voters(), List.of(), members.running() & ~emptied).ifPresent(symptoms::add);
        new KeyDiagnosis(now).diagnose(symptoms);
        new LinkDiagnosis(now, lists, symptoms).diagnose();
        new PathDiagnosis(before, now, symptoms).diagnose();
        for (int i = 0; i < now.size(); i++)
        {
            if (now.get(i).status() != null)
            {
                new MemberDiagnosis("member " + now.get(i).address().memberId(), before.get(i).status(),
                    now.get(i).status(), StatusFormat.decidedSequence(before), symptoms).diagnose();
            }
        }
        checkDurability();
        new VersionDiagnosis(now).diagnose(symptoms);
        new NamedLogsView(now).diagnose(symptoms, lacksMajority());
        symptoms.addAll(ZoneDiagnosis.of(now));
        return symptoms;
    }

    /** Whether members are reachable, but none answers. The cluster might only be rejecting this client. */
    private boolean isRefused()
    {
        return members.present() > 0 && members.answering() == 0;
    }

    /** Whether too few members are reachable to change the membership, or to recover a single log. */
    private boolean lacksMajority()
    {
        return members.presentWithout(emptied) < members.quorum() && !members.isLedByOneNotAsked();
    }

    private Symptom refused()
    {
        final Symptom otherCluster = probes.otherCluster();
        if (otherCluster != null)
        {
            return otherCluster;
        }
        return new Symptom(
            members.present() + " of " + now.size() + " members are reachable, but none answers",
            "either they reject this client, or they are still waiting for each other: a new cluster needs all its " +
                "members for the first election",
            "compare --cluster-name, the ids in --members and the release with theirs; otherwise start all members: " +
                "each logs which members it is waiting for");
    }

    private void checkLeadership()
    {
        final long leaders = now.stream()
            .filter(answer -> answer.status() != null && answer.status().role() == MemberStatus.Role.LEADER).count();
        if (leaders == 0 && !members.isLedByOneNotAsked())
        {
            symptoms.add(noLeader());
        }
        else if (leaders > 1)
        {
            symptoms.add(new Symptom(
                leaders + " members claim to be the leader",
                "only the one with the highest ballot can decide commands; the others are cut off, and step down " +
                    "when they notice",
                "if this persists, check the network between them"));
        }
        final MemberAnswer previous = StatusFormat.leader(before);
        final MemberAnswer leader = StatusFormat.leader(now);
        if (previous != null && leader != null && previous.status().leaderBallot != leader.status().leaderBallot)
        {
            symptoms.add(new Symptom(
                "leadership moved from member " + previous.address().memberId() + " to member " +
                    leader.address().memberId() + " during this check",
                "each change costs clients a few hundred milliseconds",
                "if this happens often, a CPU or disk stalls for longer than timing.leaderTimeout: find the cause, " +
                    "or raise the timeout"));
        }
    }

    private Symptom noLeader()
    {
        final int quorum = members.quorum();
        final int answering = members.answering();
        final int present = members.present();
        final String found = "there is no leader";
        if (emptied != MemberSet.EMPTY && lacksMajority())
        {
            return noLeaderWithEmptied(found);
        }
        if (present < quorum)
        {
            return new Symptom(found,
                present + " of " + members.size() + " members are reachable, but a majority is " + quorum +
                    ": nothing can be appended, but decided commands can still be read",
                "start the other members with their existing data directories. If a majority of the directories is " +
                    "lost for good, build a new cluster from the survivors with 'synod recover'");
        }
        if (answering < quorum)
        {
            return new Symptom(found,
                "only " + answering + (answering == 1 ? " member is" : " members are") + " active, but a majority is " +
                    quorum + "; a new cluster needs all its members for the first election",
                "start all members; each logs which members it is waiting for");
        }
        final long campaigns = campaignsOf(now) - campaignsOf(before);
        return new Symptom(found,
            campaigns > 0 ? "there were " + campaigns + " elections during this check, and none was won" :
                "no election is in progress: either one is about to start, or no member can reach a majority",
            "run this again; if it persists, check the links listed below, and look for stalled disks");
    }

    private Symptom noLeaderWithEmptied(final String found)
    {
        final int intact = members.size() - MemberSet.size(emptied);
        final String cause = ReportedMembers.named(emptied, " runs", " run") + " with an empty data directory, and " +
            "cannot vote. Only a majority can admit such a member, and a majority is " + members.quorum();
        return intact < members.quorum() ?
            new Symptom(found, cause + ": nothing can be appended, but decided commands can still be read",
                "if the old data directories still exist, restart those members with them. Otherwise stop all " +
                    "members, keep the survivors' directories, and build a new cluster with 'synod recover'") :
            new Symptom(found, cause,
                "start the stopped members with their existing data directories. If those are lost too, build a new " +
                    "cluster from the survivors with 'synod recover'");
    }

    private static long campaignsOf(final List<MemberAnswer> answers)
    {
        return answers.stream().filter(answer -> answer.status() != null)
            .mapToLong(answer -> answer.status().campaigns).sum();
    }

    private void checkSilence(final MemberAnswer answer)
    {
        if (members.isOutsider(answer) || isRefused() && probes.otherCluster() != null)
        {
            return;
        }
        final String who = "member " + answer.address().memberId() + " at " + answer.address().endpoint();
        if (answer.isOutdated())
        {
            symptoms.add(new Symptom(who + " runs a release before " + ClientVersions.OLDEST_RELEASE,
                "members and clients of this release cannot work with it",
                "upgrade all members to " + ClientVersions.OLDEST_RELEASE + " first, with the tools of that release"));
            return;
        }
        if (MemberSet.contains(emptied, answer.address().memberId()) && lacksMajority())
        {
            symptoms.add(new Symptom(who + " has an empty data directory, and is waiting for admission",
                "neither --auto-replace nor 'synod member replace' works without a leader",
                "first restore a majority, as described above"));
            return;
        }
        final Symptom probed = probes.of(answer, who, "start it with its existing data directory. If that is lost, " +
            (lacksMajority() ? "it can be replaced only while a majority of the members runs" :
            "start it with --join and an empty directory, and run " + replace(answer)));
        final Symptom known = probed != null ? probed : new KeyDiagnosis(now).ofSilent(answer, who);
        if (known != null)
        {
            symptoms.add(known);
        }
        else if (!answer.isThere() || !isRefused())
        {
            guessCauseOfSilence(answer, who);
        }
    }

    private void guessCauseOfSilence(final MemberAnswer answer, final String who)
    {
        final String differences = members.isHeard(answer) ? lists.differencesFrom(answer.address()) :
            answer.isThere() ? lists.differencesAbout(answer.address().memberId()) : null;
        final String found = who + (answer.isThere() ? " is reachable, but sends no status" : " does not answer");
        if (differences != null)
        {
            symptoms.add(new Symptom(found,
                differences,
                "use the same --members everywhere, with the address on which that member listens"));
        }
        else if (members.isHeard(answer))
        {
            symptoms.add(new Symptom(found,
                "other members hear it, so it is running; either UDP from this machine is blocked, or it rejects " +
                    "this client",
                "compare its id and address in --members with its own options"));
        }
        else if (probes.isStalled(answer))
        {
            symptoms.add(Probes.stalled(who));
        }
        else if (!answer.isThere())
        {
            symptoms.add(new Symptom(found,
                "its machine is down, UDP to it is blocked, or its process is stalled, for example by its disk; the " +
                    "cluster keeps working with at least " + members.quorum() + " members",
                "on its machine, 'synod status --dir DIR' shows whether it is running, and 'dmesg' shows disk " +
                    "errors; if it has stopped, start it with its existing data directory. If that is lost, start it " +
                    "with --join and an empty directory, and run " +
                    replace(answer)));
        }
        else
        {
            symptoms.add(new Symptom(found,
                "it is waiting for other members or for admission, it rejects this client, or its process is stalled",
                "if it was started with --join, run " + replace(answer) + "; otherwise check its log, and run 'synod " +
                    "status --dir DIR' on its machine"));
        }
    }

    private static String replace(final MemberAnswer answer)
    {
        return "'synod member replace " + answer.address().memberId() + " --members ...'";
    }

    private void checkDurability()
    {
        final List<MemberAnswer> answering = now.stream().filter(answer -> answer.status() != null).toList();
        final List<String> written = answering.stream()
            .filter(answer -> answer.status().durability() != MemberStatus.Durability.FLUSHED)
            .map(answer -> Integer.toString(answer.address().memberId())).toList();
        if (!written.isEmpty() && written.size() < answering.size())
        {
            symptoms.add(new Symptom(
                "the members differ in durability: written on " + String.join(", ", written) +
                    ", flushed on the others",
                "an acknowledged command is only as durable as the weakest member of its majority",
                "start all members with the same --durability"));
        }
    }
}

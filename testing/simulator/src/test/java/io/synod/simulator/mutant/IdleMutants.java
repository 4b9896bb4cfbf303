// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mistakes with pulses, standing heartbeats and sleeping replicas: {@code docs/internals/idle-logs.md}.
 * <p>
 * Not here, because later heartbeats and steps mostly repair them: an overtaken heartbeat that stands
 * ({@code StandingLinkTest}), and an input that a sleeping replica takes with an old clock ({@code SleepingTaskTest}).
 * Seeds too seldom reach a backoff that multiplies a candidate's whole wait for an entry ({@code LinkTimesTest}).
 */
final class IdleMutants
{
    private static final String PULSES = "role/Pulses.java";
    private static final String LINK = "role/StandingLink.java";
    private static final String LINKS = "role/StandingLinks.java";
    private static final String HEARTBEATS = "replica/Heartbeats.java";
    private static final String REST = "replica/IdleDeadline.java";
    private static final String TASK = "logs/SleepingTask.java";
    private static final String REPLICAS = "logs/SleepingReplicas.java";
    private static final String OVERLOAD = "idle-logs.md, overload";

    static final List<Mutant> OF_OVERLOAD = List.of(
        Mutant.of("One late heartbeat fixes the length of a deferral", "V1", "replica/Replica.java",
            "elector.reviewDeferral(nowNs);",
            ""),
        Mutant.of("An overloaded candidate gives up as early as usual", OVERLOAD, "replica/Candidate.java",
            " + links.graceNs(membership.voters())",
            ""),
        Mutant.of("An overloaded follower competes with its candidate", OVERLOAD, "role/Elector.java",
            " + links.graceNs(deferredTo)",
            ""),
        Mutant.of("The main log of an overloaded node has no grace", OVERLOAD, HEARTBEATS,
            "graceSource.shareGrace(links, membership.peersOf(memberId));",
            ""),
        Mutant.of("An overloaded leader blames its disk", OVERLOAD, "replica/MemberRole.java",
            " - links.graceNs(membership.voters())",
            ""),
        Mutant.of("An overloaded node resends heartbeats as often as usual", OVERLOAD, HEARTBEATS,
            " && !standing.delaysResend(peer, step.nowNs())",
            ""),
        Mutant.of("An overloaded node delays a changed heartbeat", OVERLOAD, LINK,
            "sentSerial == serial && ",
            ""),
        Mutant.of("An overloaded node delays an echo", OVERLOAD, LINK,
            " && !isAsked",
            ""));

    static final List<Mutant> ALL = List.of(
        Mutant.of("A silent node wakes no replica", "V11", PULSES,
            "owner.onLost(peer);",
            ""),
        Mutant.of("A node that returns wakes no replica", "B6", REPLICAS,
            "wakeAll(peer, 0);",
            ""),
        Mutant.of("Pulses repeat heartbeats to a node that is not heard", "V10", PULSES,
            "ownLinkIds[peer] = Pulse.NO_LINK;",
            ""),
        Mutant.of("A node mistakes its own pause for the silence of others", "V12", PULSES,
            "discountPause(now - nowNs);",
            ""),
        Mutant.of("A starved node with many logs keeps the usual timeout", "V12", PULSES,
            "grace.onPause(now - nowNs, now);",
            ""),
        Mutant.of("The grace of an overload outlasts it", "V11", "role/Grace.java",
            "DECAY = 8;",
            "DECAY = 800;"),
        Mutant.of("A missed revocation leaves all heartbeats trusted", "V10", PULSES,
            " || revocations[from] < pulse.firstRevocation())",
            ")"),
        Mutant.of("Pulses repeat the heartbeats of a replica that has stopped", "V10", TASK,
            "standing.revoke();",
            ""),
        Mutant.of("A revocation does not wake its log", "V10", REPLICAS,
            "task.schedule();",
            ""),
        Mutant.of("A heartbeat from before a doubt is trusted", "V10", LINK,
            "heartbeat.echoedSerial() >= doubtedSerial && heartbeat.echoedSerial() <= serial;",
            "true;"),
        Mutant.of("A heartbeat is not repeated until it is echoed", "B6", LINK,
            "isAsked = false;",
            "isAsked = false;\nisEchoed = true;"),
        Mutant.of("A request for an echo is not answered", "B5", LINK,
            "isAsked |= heartbeat.wantsEcho();",
            ""),
        Mutant.of("A pulse does not show that a peer is alive", "B5", LINKS,
            "replicaLinks.onRepeat(peer, link.repeatedNs);",
            ""),
        Mutant.of("A doubt takes effect before the earlier pulses", "V12", LINKS,
            "if (link.isTrusted() && pulses.isLinked(peer) &&",
            "if (link.isTrusted() && !link.isRevoked && pulses.isLinked(peer) &&"),
        Mutant.of("Heartbeats are sent to a dead node", "B5", LINKS,
            "return pulses.isHeard(peer) && (",
            "return ("),
        Mutant.of("Time spent asleep is discounted like a pause", "V11", "role/Links.java",
            " & ~pulsing",
            ""),
        Mutant.of("A replica sleeps while a peer is about to time out", "V11", HEARTBEATS,
            "if (links.isHeard(peer, step.nowNs()) && (isNeeded || !standing.isStanding(peer)))",
            "if (isNeeded && standing.isStanding(peer))")
            .and("restNs = isNeeded ? config.timing().leaderTimeoutNs() : restNs;", ""),
        Mutant.of("A former member is contacted forever", "B5", HEARTBEATS,
            "(membership.get().isMember(peer) || links.isHeard(peer, step.nowNs()));",
            "true;"),
        Mutant.of("A follower sleeps through its wait before a campaign", "V10", REST,
            "config.timing().leaderTimeoutNs() / 2 : 0;",
            "config.timing().leaderTimeoutNs() / 2 : Replica.UNTIL_WOKEN;"),
        Mutant.of("A leader without a quorum sleeps", "B6", REST,
            "memberRole.isLeader() && !elector.isLeaderAlive(nowNs);",
            "false;"),
        Mutant.of("A replica sleeps before it has marked what is decided", "B6", REST,
            "isUnmarked || space.isFull()",
            "space.isFull()"),
        Mutant.of("A leader sleeps with entries in flight", "B6", "replica/Leader.java",
            "isProposing || handOver.isActive() || !streams.isDrained(pipeline) ? 0",
            "handOver.isActive() ? 0"),
        Mutant.of("Sessions and connections do not expire in a log that sleeps", "B6", "server/ClientService.java",
            "watchesSessions || connections.size() > 0 ?",
            "watchesSessions && connections.size() < 0 ?"),
        Mutant.of("A named log leaves a command in the shared stream", "isolation", "server/ClientAppends.java",
            "return isNamedLog;",
            "return false;"),
        Mutant.of("A finished campaign still counts against the limit", "V10", LINKS,
            "isCandidate ? 1 : -1",
            "isCandidate ? 1 : 0"),
        Mutant.of("Only acknowledgements show which slots a preferred member has", "B5", "replica/PeerStreams.java",
            ", links.decidedThrough(peer));",
            ", Slot.NONE);"),
        Mutant.of("Timers do not wake a sleeping replica", "V11", "logs/Scheduler.java",
            "            ringAlarms(nowNs);\n",
            ""));

    private IdleMutants()
    {
    }
}

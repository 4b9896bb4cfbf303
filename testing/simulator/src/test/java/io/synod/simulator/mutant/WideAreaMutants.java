// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mistakes that only show on slow or long links: {@code docs/internals/protocol-timers.md}.
 * <p>
 * Not here, because seeds reach them too seldom: an automatic handover that counts as an operator's
 * ({@code PreferenceTest}), and mistakes that only send some entries twice. These are a report that counts as a loss
 * ({@code PeerCursorTest}), a stream of recovered slots that counts as late ({@code CatchUpTest}), and a fetch that
 * outlives its role or does not wait behind a former leader's accepts ({@code DistantElectionTest}).
 */
final class WideAreaMutants
{
    private static final String TIMES = "role/LinkTimes.java";
    private static final String PREFERENCE = "replica/Preference.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("Entries in flight are sent again after a silence", "13, B4", "role/PeerCursor.java",
            "if (!isMuchInFlight() || !journal",
            "if (isMuchInFlight() || !journal"),
        Mutant.of("Only heartbeats show that a peer is alive", "13, V7", "role/Links.java",
            "heardNs[from] = Math.max(heardNs[from], nowNs);",
            ""),
        Mutant.of("Entries are fetched again while they are in flight", "13, B4", TIMES,
            "return timing.leaderTimeoutNs() + 2 * roundTripsNs[peer] + sendingLengths[peer] * NS_PER_BYTE;",
            "return 0;"),
        Mutant.of("A campaign does not wait for a long round trip", "13, V1", "replica/Candidate.java",
            " + times.longestRoundTripNs(links.goodVoters(step.nowNs())) +",
            " +"),
        Mutant.of("A distant member fetches as few slots at a time as a near one", "13, V9", TIMES,
            "(int)Math.min(MAX_FETCH_FACTOR, 1 + roundTripNs(peer) / ROUND_TRIP_PER_FETCH_NS)",
            "1"),
        Mutant.of("A client waits no longer for long commands than for short ones", "13, B4",
            "client/RequestSender.java",
            "members.isJournalFull() ? 0 : bytesInFlight();",
            "0;"),
        Mutant.of("The whole response to a fetch enters the stream at once", "13, V13", "transport/BulkPacer.java",
            "return !isWaiting;",
            "return true;"),
        Mutant.of("Leadership never returns to a preferred member", "13, V8", PREFERENCE,
            "keepsUp ? goodReviews + 1 : 0;",
            "0;"),
        Mutant.of("Leadership moves between equal priorities", "13, V7", PREFERENCE,
            "priority == bestPriority && isIgnored",
            "priority == bestPriority"),
        Mutant.of("A leader campaigns against its distant successor", "13, V8", "replica/Leader.java",
            "elector.deferToCandidate(step.nowNs(), MemberSet.of(handOver.to()));",
            ""),
        Mutant.of("Priorities undo an operator's transfer", "13, V8", PREFERENCE,
            "ignored = MemberSet.with(ignored, peer);",
            ""));

    /** A search needs thousands of seeds for these, so they have no limit on the median. */
    static final List<Mutant> RARE = List.of(
        Mutant.of("A follower campaigns against its leader's distant successor", "13, V8", "replica/PeerInputs.java",
            "follower.deferToSuccessor(from, heartbeat);",
            ""),
        Mutant.of("Two peers respond in full to a fetch whose request was delayed", "13, B4", "role/FetchTimer.java",
            "ROUND_TRIPS_TO_RESPOND = 3;",
            "ROUND_TRIPS_TO_RESPOND = 2;")
            .and("return next != peer && ", "return next < 0 && "));

    private WideAreaMutants()
    {
    }
}

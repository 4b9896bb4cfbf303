// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.client.sharing.SharedSourcesTest;
import io.synod.scripts.LastingOutcomesTest;
import io.synod.scripts.SessionDoubtTest;

/** Breaks the rules of clients that the simulator does not run; see {@link TestScript}. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class ClientRulesMutantTest
{
    private static final String SHARING = "shared-streams.md";
    private static final String RING = "client/sharing/CommandRing.java";
    private static final String SOURCE = "client/sharing/SharedSource.java";
    private static final String SOURCES = "client/sharing/SharedSources.java";
    private static final String SUBSCRIPTION = "client/sharing/SharingSubscription.java";
    private static final List<Mutant> STREAMS = List.of(
        Mutant.of("A reader gets an overwritten command", SHARING, RING,
            "return first.get() <= sequence;", "return true;"),
        Mutant.of("The ring keeps commands whose bytes it has overwritten", SHARING, RING,
            "while (oldest < added && ", "while (oldest < 0 && "),
        Mutant.of("A second large command leaves the first one readable", SHARING, RING,
            "isLarge && kept != null ?", "false ?"),
        Mutant.of("One fill overwrites the whole ring", SHARING, SOURCE, "source.pause();", ""),
        Mutant.of("Every reader polls the source in each pass", SHARING, SOURCE, "nowNs - lastNs < TURN_NS", "false"),
        Mutant.of("A gap in the source is not noticed", SHARING, SOURCE, "sequence == recent.end(),", "true,"),
        Mutant.of("A source's failure is lost", SHARING, SOURCE, "failure = ex;", ""),
        Mutant.of("A new reader joins a source that has ended", SHARING, SOURCE, " || source.hasEnded()", ""),
        Mutant.of("A new reader inherits truncated commands", SHARING, SOURCES,
            "sequence >= shared.ring().end() && ", ""),
        Mutant.of("A new reader joins a source that no member serves", SHARING, SOURCES,
            "|| shared.source.isServed()", "|| true"),
        Mutant.of("A reader moves to another cluster's source", SHARING, SOURCES,
            "shared.source.formation() == current.source.formation()", "true"),
        Mutant.of("A source closes with its first reader", SHARING, SOURCES, "shared.readers().length > 0", "false"),
        Mutant.of("A reader that falls out forgets its cluster", SHARING, SUBSCRIPTION,
            "reader, current.source.formation(),", "reader, 0,"),
        Mutant.of("A reader that falls out returns at once", SHARING, SUBSCRIPTION, "regroupNs = absentUntilNs;", ""),
        Mutant.of("A failure overtakes the commands before it", SHARING, SUBSCRIPTION,
            " && delivered == 0 && next == ring.end()", ""),
        Mutant.of("A dropped log still delivers from the ring", SHARING, SUBSCRIPTION,
            "current.source.refuseIfFailed();", ""),
        Mutant.of("A reader keeps its copy of a long command", SHARING, SUBSCRIPTION, "copy.release();", ""),
        Mutant.of("A source keeps its first reader's handler", SHARING, SOURCE, "direct = null;", ""),
        Mutant.of("An idle ring keeps its memory", SHARING, SOURCE, "clearIfIdle(nowNs);", ""),
        Mutant.of("An idle ring drops commands that a reader needs", SHARING, SOURCE,
            "reader.position.getOpaque() < idleEnd", "false"),
        Mutant.of("A cleared ring still offers its commands", SHARING, RING, "first.set(end.get());", ""),
        Mutant.of("A closed source keeps its ring", SHARING, SOURCES, "shared.close();", "shared.source.close();"));

    private static final String SLEEP = "moving-clients.md, sleep";
    private static final String DOUBT = "client/SessionDoubt.java";
    private static final List<Mutant> DOUBTS = List.of(
        Mutant.of("Commands are sent in a doubtful session", SLEEP, DOUBT, "sender.hold();", ""),
        Mutant.of("A message after a long silence ends the doubt", SLEEP, DOUBT, "        check(timeMs);", ""),
        Mutant.of("The first answer confirms a session", SLEEP, DOUBT, ">= intervalNs / 2", ">= 0"),
        Mutant.of("A follower confirms a session", SLEEP, DOUBT, " && memberId == members.leader()", ""),
        Mutant.of("An answer to no keep-alive counts", SLEEP, DOUBT, " && askedNs != NEVER", ""),
        Mutant.of("A confirmed session stays in doubt", SLEEP, DOUBT, "sender.resume();", ""),
        Mutant.of("Only the first request of a batch is treated as sent", "5, I14", "client/RequestSender.java",
            "sentThrough = Math.max(sentThrough, nextToSend - 1);",
            "sentThrough = Math.max(sentThrough, nextToSend - size);"),
        Mutant.of("Answers from before a reconnection count", SLEEP, "client/ClientCore.java",
            "doubt.askAgain();", ""));

    private static final String REFUSAL = "protocol.md, refusals";
    private static final String APPENDS = "server/ClientAppends.java";
    private static final List<Mutant> OUTCOMES = List.of(
        Mutant.of("The log does not mark a substitute", REFUSAL, "role/Proposer.java",
            "if (substitution != 0)", "if (false)"),
        Mutant.of("A substitute joins the run of the command before it", REFUSAL, "session/SessionTable.java",
            "BatchDescriptor.substitution(body, at) == cause", "true"),
        Mutant.of("A refused atomic append stores its other commands", REFUSAL, APPENDS,
            "substitute == null || request.count() > 1", "substitute == null"),
        Mutant.of("Refusals are recorded while a member is older", REFUSAL, APPENDS,
            " && services.allowsRefusals()", ""),
        Mutant.of("Expired sessions are kept for ever", "protocol.md, expired sessions", "session/SessionTable.java",
            "expired.prune(entry.timeNs());", ""));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(SharedSourcesTest.class, STREAMS, 1), MutantGroup.of(SessionDoubtTest.class, DOUBTS, 1),
            MutantGroup.of(LastingOutcomesTest.class, OUTCOMES, 1));
    }
}

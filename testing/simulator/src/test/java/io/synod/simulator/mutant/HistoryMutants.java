// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Bugs in the rules that stop a member whose journal has gone back, or has diverged. */
final class HistoryMutants
{
    private static final String CHECK = "replica/HistoryCheck.java";
    private static final String HOLD = "replica/StartupHold.java";
    private static final String INBOX = "replica/CheckedInbox.java";
    private static final String OWN = "replica/OwnVotes.java";
    private static final String RECORDED = "member/peers/RecordedJournal.java";
    private static final String RECORDS = "member/peers/NodeRecords.java";
    private static final String FILE = "peer-gate.md, journals";

    static final List<Mutant> OF_REPLICAS = List.of(
        Mutant.of("A follower's acknowledgement is not noted", "14.1", INBOX,
            "check.votesOf(from).onAccepted(ballot, acceptedThrough);\n        if (check.admits(from))\n        {\n" +
                "            replica.onAccepted(",
            "if (check.admits(from))\n        {\n            replica.onAccepted("),
        Mutant.of("A peer's promise is not noted", "14.1", CHECK,
            "votes.promisedBallot() > log.acceptor.promisedBallot()", "false"),
        Mutant.of("A leader keeps its own votes to itself", "14.1", OWN, "unreported = membership.peersOf(memberId);",
            ""),
        Mutant.of("A leader reports its vote before that is durable", "14.1", OWN,
            "votes.onAccepted(log.gate.acceptedBallot(), log.gate.acceptedThrough())",
            "votes.onAccepted(log.gate.acceptedBallot(), log.acceptor.acceptedThrough())"),
        Mutant.of("A promise is recorded before it is durable", "14.1", OWN,
            "log.gate.isPromiseDurable(log.acceptor.promisedBallot())", "true"),
        Mutant.of("A replacement inherits its predecessor's votes", "14.1", "journal/SharedVotes.java",
            " && known.digest() == digest", ""),
        Mutant.of("A member ignores its own record", "14.2", CHECK, "checkHolds(recorded.copy(), memberId);", ""),
        Mutant.of("A lost chain goes unnoticed", "14.2", CHECK, "votes.chainBallot() > chainBallot ||", ""),
        Mutant.of("Messages pass before the peer's report", "14.3", CHECK, "return !isUnchecked && ", "return "),
        Mutant.of("The first report ends the wait", "14.3", CHECK, "hold.begin();", ""),
        Mutant.of("A peer that is down is waited for forever", "14.3", HOLD, "nowNs >= endNs", "false"),
        Mutant.of("A report for an earlier start counts", "14.3", CHECK, " || queryNonce != nonce", ""),
        Mutant.of("A heartbeat that has waited is dropped", "14.3", INBOX, "onHeartbeat(peer, waiting[peer]);", ""),
        Mutant.of("Only the higher decided slot is compared", "14.4", CHECK,
            "Math.min(decidedThrough, log.decidedThrough())", "decidedThrough"),
        Mutant.of("A member outlasts a value of a later ballot", "14.4", CHECK, "isLeftBehind || ", ""),
        Mutant.of("Any other value stops a member", "14.4", CHECK, "= isLater && ", "= "),
        Mutant.of("A majority yields to a value of a later ballot", "14.4", CHECK,
            " && !isMajority(MemberSet.with(agreeing, memberId))", ""),
        Mutant.of("A member outlasts a majority with another value", "14.4", CHECK, "isMajority(differing)",
            "false"),
        Mutant.of("A shutdown forgets the last decisions", "14.4", CHECK, "log.marks.mark();", ""),
        Mutant.of("A running member is not compared with a new leader", "14.5", CHECK,
            "uncomparedSlot = log.decidedThrough();", ""),
        Mutant.of("A proposal replaces a decided value", "14.5", CHECK, "membership.isVoter(from) &&", "false &&"));

    static final List<Mutant> OF_RECORDS = List.of(
        Mutant.of("A journal from an earlier life opens", FILE, RECORDED, "newLife <= life", "false"),
        Mutant.of("An outdated journal catches up by restarting", FILE, RECORDED, "verdict != TRUSTED", "false"),
        Mutant.of("A named log's new life is saved late", FILE, RECORDED, "newLife > 1", "false"),
        Mutant.of("A restart forgets the journals", FILE, RECORDS, "saved.journals().forEach(this::restore);", ""),
        Mutant.of("A new replica is judged by its predecessor", FILE, RECORDS, " && known.digest == journalDigest", ""),
        Mutant.of("A shutdown omits the last votes", FILE, RECORDS, " || !storedJournals().equals(saved.journals())",
            ""));

    private HistoryMutants()
    {
    }
}

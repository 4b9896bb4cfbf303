// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes between clients and the log, at either end: {@code docs/internals/protocol.md} 5. */
final class ClientMutants
{
    private static final String SERVICE = "server/ClientService.java";
    private static final String APPENDS = "server/ClientAppends.java";
    private static final String ANSWERS = "server/DueReplies.java";
    private static final String PROPOSAL = "server/PendingProposal.java";
    private static final String WATCH = "server/SessionWatch.java";
    private static final String CLIENT = "client/PendingCommands.java";
    private static final String SENDER = "client/RequestSender.java";
    private static final String WINDOW = "client/RequestWindow.java";
    private static final String SUBSCRIBER = "client/SubscriberCore.java";

    static final List<Mutant> ALL = List.of(
        // The member's service.
        Mutant.of("A command is acknowledged before it is decided", "5, I14; history 28", APPENDS,
            "? 0 : count;\n            if (isThrottled)",
            "? 0 : count;\n            final io.synod.transport.client.AckRuns early = " +
                "new io.synod.transport.client.AckRuns().start(sessionId, 1);\n" +
                "            early.addRun(requestId, result, 1);\n            connection.answers.sendAcks(early);\n" +
                "            if (isThrottled)"),
        Mutant.of("A session is checked against a table from before it was opened", "5, I14", ANSWERS,
            "return sessionId <= replica.decidedThrough() && !replica",
            "return !replica"),
        Mutant.of("A retry of an acknowledged request is not acknowledged again", "5, V3", APPENDS,
            "            connection.ackedThrough = Math.min(connection.ackedThrough, requestId - 1);\n",
            ""),
        Mutant.of("Responses under another ballot stay valid", "5, V3", "server/Connection.java",
            "        if (ballot != takenBallot)\n",
            "        if (takenBallot == Ballot.NONE)\n")
            .and("!isAckDue() && requestId > ackedThrough + window", "false"),
        Mutant.of("A client learns of its session before it is decided", "5, I14", PROPOSAL,
            "return slot <= replica.decidedThrough() ? slot : NONE;",
            "return slot;"),

        // The life of sessions.
        Mutant.of("A new leader gives sessions no grace period", "5, V5; history 31", WATCH,
            "nowNs - Math.max(ledSinceNs, heardNs.get(sessionId))",
            "nowNs - heardNs.get(sessionId)"),
        Mutant.of("A session that was just opened counts as silent since the leadership began", "5, V5", WATCH,
            "heardNs.putIfAbsent(sessionId, nowNs);",
            "heardNs.putIfAbsent(sessionId, ledSinceNs);"),
        Mutant.of("A keep-alive does not extend its session", "5, V5; history 31", SERVICE,
            "        watch.onHeard(sessionId, nowNs);\n",
            ""),
        Mutant.of("Connections are never forgotten", "B3", "server/ConnectionTable.java",
            "if (isRefused || nowNs - connection.heardNs >= silentNs)",
            "if (isRefused)"),
        Mutant.of("Sessions never expire", "5, V3", WATCH,
            "return replica.role() == Role.LEADER ? closeExpired(nowNs) : 0;",
            "return 0;"),
        Mutant.of("An ended session is never reported as closed", "5, V3", ANSWERS,
            "        if (connection.isClosedDue)\n",
            "        if (connection.isClosedDue && nowNs < 0)\n"),
        Mutant.of("The outcomes of an expired session are never sent", "5, V3", SERVICE,
            "connection.confirmedThrough = ackedThrough;",
            "connection.confirmedThrough = -1;"),

        // The client that appends.
        Mutant.of("Requests are sent again under new numbers after a fail-over", "5, I14", SENDER,
            "        nextToSend = requestId;\n        progressNs = nowNs;\n",
            "        sessionBase -= nextToSend > requestId ? 1 : 0;\n        nextToSend = requestId;\n"),
        Mutant.of("Requests of an ended session are sent again in the next", "5, I14; history 28", CLIENT,
            "while (isInDoubt())",
            "while (window.firstRequestId() <= 0)").and("if (leavesGap)", "if (false)"),
        Mutant.of("Requests that an expired session has stored are sent again", "5, I14", "client/ClientCore.java",
            "lastRequestId > commands.acknowledgedNumber() &&",
            "lastRequestId < 0 &&")
            .and("lastRequestId == commands.acknowledgedNumber()", "lastRequestId >= commands.acknowledgedNumber()"),
        Mutant.of("Unsent requests continue after an unknown outcome", "5, I14", CLIENT,
            "if (leavesGap)",
            "if (false)"),
        Mutant.of("Requests sent before a rewind are treated as never sent", "5, I14", SENDER,
            "sentThrough = Math.max(sentThrough, nextToSend - 1);",
            "sentThrough = nextToSend - 1;"),
        Mutant.of("A batch continues beyond the end of the ring", "5, V3", WINDOW,
            "Math.min(from + maxLength, (from | byteMask) + 1)",
            "from + maxLength"),
        Mutant.of("A session that ended begins again", "5, I14; history 31", "client/SessionRequest.java",
            "        nonce++;\n",
            "")
            .and(SERVICE, "result)), replica.sessions()::isOpen);",
                "result)), slot -> slot > 0);"),
        Mutant.of("Acknowledgements with a gap are accepted", "5, I14", CLIENT,
            "!window.isEmpty() && indexInAtomic < window.atomicSize(window.firstRequestId()))",
            "!window.isEmpty())").and("runs.firstSequence(i) + k - indexInAtomic", "runs.firstSequence(i) + k"),
        Mutant.of("Requests are resent only when a member asks", "5, V3", SENDER,
            "nowNs - progressNs >= retryIntervalNs",
            "nowNs < progressNs"),
        Mutant.of("New requests overwrite unanswered ones", "5, I14", WINDOW,
            "return nextPosition(length) + HEAD_LENGTH + length - headPosition <= byteMask + 1L;",
            "return nextPosition(length) + HEAD_LENGTH + length - headPosition <= 2L * byteMask;"),
        Mutant.of("A silent member is treated as connected", "5, V3", "client/Members.java",
            "member.isServing && nowNs - member.heardNs >= intervals.memberTimeoutNs(member.memberId)",
            "member.isServing && nowNs < member.heardNs"),

        // Subscriptions.
        Mutant.of("A feed delivers undecided slots", "I9", "feed/LogCursor.java",
            "while (nextSlot <= decidedThrough)",
            "while (nextSlot > 0)"),
        Mutant.of("The binary search skips the wanted entry", "I9", "feed/LogCursor.java",
            "probe.nextSequence() <= nextSequence",
            "probe.firstSequence() <= nextSequence"),
        Mutant.of("A subscription resumes one command too late", "I9", SUBSCRIBER,
            "sendSubscribe(subscriptionId + 1, nextSequence)",
            "sendSubscribe(subscriptionId + 1, nextSequence + Math.min(1, subscriptionId))"),
        Mutant.of("A gap in a subscription is not noticed", "I9", SUBSCRIBER,
            "if (part.firstSequence() > nextSequence)",
            "if (part.firstSequence() < 0)"),
        Mutant.of("Commands that do not fit at the subscriber are skipped", "I9", SUBSCRIBER,
            "nextSequence++;\n                deliveriesLeft--;",
            "nextSequence += deliveriesLeft == 1 ? 2 : 1;\n                deliveriesLeft--;"),
        Mutant.of("A cancelled subscription continues", "B3", SUBSCRIBER,
            "        if (unwantedAt != Members.NOBODY &&",
            "        if (unwantedAt < Members.NOBODY &&"),
        Mutant.of("Frames are still sent to a forgotten client", "B2", "feed/FeedTable.java",
            "            clients.remove(client);\n",
            ""),
        Mutant.of("A subscriber waits for a member that lags", "V3", SUBSCRIBER,
            " || watch.isSilent(serving, nowNs) || watch.isBehind(serving, nowNs)",
            ""));

    private ClientMutants()
    {
    }
}

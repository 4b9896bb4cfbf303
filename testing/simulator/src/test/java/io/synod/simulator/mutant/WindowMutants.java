// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Breaks the rules by which a session has many requests in flight, and by which they are handled in runs. */
final class WindowMutants
{
    private static final String RULE = "wire-clients.md, wide windows";

    static final List<Mutant> ALL = List.of(
        Mutant.of("The leader admits a wide request that displaces an open one", RULE, "server/ClientAppends.java",
            "if (replica.retains(sessionId, oldestRequestId, count))", "if (true)"),
        Mutant.of("A wide request does not say so", RULE, "client/RequestSender.java",
            "isWide ? oldest - sessionBase", "isWide ? nextToSend - sessionBase"),
        Mutant.of("A snapshot has only the last requests of a session", RULE, "session/SessionsCopy.java",
            "return table.runsAt(bucket).firstRequestId() <=", "return Long.MAX_VALUE <="),
        Mutant.of("A run continues across other sessions' commands", RULE, "session/SequenceRuns.java",
            " || at(newest) + newestLength != sequence", ""),
        Mutant.of("A run is appended although the log has its requests", "5, I12", "role/Proposer.java",
            "!isOpen || chainSessions.lookUp(sessionId, firstRequestId) != 0 ? 0", "!isOpen ? 0"));

    private WindowMutants()
    {
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.run.CatalogRun;
import io.synod.simulator.run.ClientsRun;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** The simulator must find each bug in the parts of a client that lie above its cores. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class WholeClientMutantTest
{
    private static final List<Mutant> OF_MAIN_LOG = List.of(
        Mutant.of("The loop visits no task for its timers", "V2",
            "client/loop/ClientLoop.java",
            "if (schedule.claimSweep(nowNs, connections.count()))",
            "if (schedule.claimSweep(nowNs, connections.count()) && isUnused)")
            .and("if (isStalled || task.isBusy())", "if (isStalled)"),
        Mutant.of("An appender's outcomes stay unpublished", "V2",
            "client/loop/RequestTask.java",
            "}\n        outcomes.ring.publish();",
            "}"),
        Mutant.of("Completed futures do not wake their callbacks", "V2",
            "client/futures/FutureClient.java",
            "context.wakeUps.afterPoll(commands.isBackedUp() || queries.isBackedUp());",
            ""),
        Mutant.of("A future does not learn that its outcome is unknown", "V2",
            "client/futures/RequestQueue.java",
            "public void onUnknown(final long requestId)\n    {\n        failSent(requestId,",
            "public void onUnknown(final long requestId)\n    {\n        failSent(-requestId,"),
        Mutant.of("A future's command is sent behind a failure that nobody has seen", "I14",
            "client/futures/RequestQueue.java",
            "if (gap != null && !next.isNumbered())",
            "if (gap != null && next.isNumbered())"),
        Mutant.of("Queued futures pass an unknown outcome", "I14",
            "client/futures/RequestQueue.java",
            "hasGap = true;",
            ""),
        Mutant.of("An appender's queued requests pass an unknown outcome", "I14",
            "client/loop/RequestTask.java",
            "argument < outcomes.added.unknown ?",
            "argument < 0 ?"),
        Mutant.of("A named subscription saves a position that it has not reached", "I15",
            "client/loop/NamedSubscription.java",
            "task.wanted.setRelease(next);",
            "task.wanted.setRelease(next + 1);"),
        Mutant.of("A new reader gives up when its name has a reader", "I15",
            "client/PositionSaver.java",
            "Proposal.OTHER_READER && reader.isNew()",
            "Proposal.OTHER_READER && reader.id() == 0"),
        Mutant.of("A connection's commands are read with another connection's id", "W1",
            "client/loop/ClientConnection.java",
            "new CommandsAdapter(log, connectionId, commandsInbox)",
            "new CommandsAdapter(log, ~connectionId, commandsInbox)"),
        Mutant.of("Members ignore the record of a name's reader", "I15",
            "session/SavedPositions.java",
            "saved.readerId = ",
            "saved.readerId = 0 * "));

    private static final List<Mutant> OF_ROUTES = List.of(
        Mutant.of("A connection stays with a log's first replicas", "V2",
            "client/loop/ClientConnection.java",
            "else if (current != location)",
            "else if (current == null)"),
        Mutant.of("A route without a leader is not looked up", "V2",
            "client/loop/WaitWatch.java",
            "route.onNoLeader(nowNs);",
            ""),
        Mutant.of("A client keeps the first addresses that it hears for an epoch", "V2",
            "client/loop/MemberDirectory.java",
            "reported.epoch() == epoch &&",
            "reported.epoch() < 0 &&"),
        Mutant.of("A status is sent without a part that met back pressure", "C5",
            "server/Connection.java",
            "sendMembers(nonce, status) && sendParts(nonce, status))",
            "sendMembers(nonce, status) & sendParts(nonce, status) || true)"));

    @Test
    void seedsFindNothingAndRepeatExactly()
    {
        final List<SimReport> reports =
            LongStream.rangeClosed(1, LongForm.count(20, 1000)).mapToObj(ClientsRun::run).toList();

        reports.forEach(report -> assertNull(report.failure(), "seed " + report.seed()));
        assertEquals(reports.get(0), ClientsRun.run(1));
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(ClientsRun.class, OF_MAIN_LOG, 200), MutantGroup.of(CatalogRun.class, OF_ROUTES, 100));
    }
}

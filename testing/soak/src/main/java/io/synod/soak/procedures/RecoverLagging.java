// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.ledger.Loss;
import io.synod.soak.ledger.RecoveryReport;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Bank;
import io.synod.soak.workloads.NamedStore;
import io.synod.soak.workloads.SoakTopic;

/**
 * Like {@link Recover}, but some of the survivor's replicas lag, which tears transactions and atomic batches. The data
 * may be torn only where the report says so, and only the lagging logs may lose records. To make them lag, the
 * procedure takes them from an earlier copy of the survivor's directory.
 */
final class RecoverLagging implements Procedure
{
    private static final int NEEDS_REVIEW = 5;
    /** Covers the difference between this clock and the cluster's. Transactions begin at least a second apart. */
    private static final long CLOCK_ERROR_MS = 300;

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Map<String, Integer> ids = rig.logIds();
        final List<String> lagging = chooseLogs(rig, ids.keySet());
        final List<Member> members = Recover.loseOne(rig);
        final Member survivor = members.get(2);
        survivor.stop();
        final long copiedNs = System.nanoTime();
        final String earlier = rig.newName("earlier");
        rig.shell().require("cp", "-a", survivor.disk().data().toString(), earlier);
        survivor.start();
        rig.awaitNewRecords("");
        rig.idle(4, 6);
        Recover.loseSecond(rig, members);
        rig.clients().killAndDrain();
        for (final String log : lagging)
        {
            rig.shell().require("rm", "-r", survivor.disk().replica(ids.get(log)).toString());
        }

        final String left = rig.newName("left");
        final RecoveryReport report = review(rig, lagging,
            rig.cluster().local("recover " + survivor.disk().data() + " " + earlier + " " + left));
        Restore.restoreAll(rig, left);
        final long cutNs = System.nanoTime();
        rig.ledger().announce(Loss.rollback(lagging.stream().filter(log -> !log.startsWith(Bank.LOGS)).toList(),
            copiedNs, copiedNs, cutNs));
        rig.ledger().announce(Loss.rollback(List.of(Bank.LOGS), copiedNs, Loss.NEVER, cutNs));
        rig.ledger().announce(Loss.none(Loss.ALL_LOGS, cutNs));
        rig.cluster().startAll();
        rig.awaitHealthy();
        Files.writeString(rig.shell().directory().resolve("report"), report.text());
        rig.restartClients("correct report");
    }

    private static List<String> chooseLogs(final Rig rig, final Set<String> logs)
    {
        final List<String> bank = logs.stream().filter(log -> log.startsWith(Bank.LOGS)).sorted().toList();
        return Stream.concat(
            Stream.of("invoicing/appender", rig.random().nextBoolean() ? "copying/appender" : "copying/copies/0",
                bank.get(rig.random().nextInt(bank.size())), NamedStore.LOG),
            Stream.of(SoakTopic.ORDERS, SoakTopic.CLICKS, SoakTopic.PAYMENTS).filter(rig.topics()::contains)
                .map(topic -> topic.logOf(rig.random().nextInt(topic.partitions())))).toList();
    }

    /** Tells the ledger about the torn Kafka transactions. The workloads check the other findings. */
    private static RecoveryReport review(final Rig rig, final List<String> lagging, final Outcome recovery)
    {
        final RecoveryReport report = new RecoveryReport(recovery.output());
        if (recovery.exitCode() != NEEDS_REVIEW || report.findings("gap").isEmpty() ||
            !report.findings("unchecked").isEmpty() || recovery.output().contains(" is missing: "))
        {
            throw new IllegalStateException("expected gaps, and no missing or unchecked log, but " + recovery);
        }
        rig.shell().print("  " + lagging + " lag; the report has " + report.findings("partial").size() +
            " partial transactions and " + report.findings("gap").size() + " gaps");
        for (final RecoveryReport.Partial partial : report.partialKafkaTransactions())
        {
            final long ageMs = System.currentTimeMillis() - partial.beganMs() - CLOCK_ERROR_MS;
            rig.ledger().announcePartial(System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(ageMs), partial::mayLack);
        }
        return report;
    }
}

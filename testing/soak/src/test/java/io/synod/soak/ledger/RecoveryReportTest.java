// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RecoveryReportTest
{
    private final RecoveryReport report = new RecoveryReport("""
        partial: transaction 1-2-7@0 of store bank is applied only in part. Partition 1 has lost its writes to 'z'.
        committed: transaction 1-2-3@1 of store bank was prepared in partitions [0], and its decision survived.
        partial: Kafka transaction 100 of 'shop' is committed, but may be incomplete. Logs [pay/0, pay/11] have none \
        of its records.
        aborted: Kafka transaction 200 of 'shop' was open in logs [pay/1], and no decision to commit survived.
        gap: 2 messages from log appender to log out/1 were applied from the target's sequence 17 on, but the sender \
        has lost the commands that sent them.
        resent: 1 message from log appender to log out/0 was lost by the target, and delivered again after its \
        sequence 5.
        """);

    @Test
    void countsOnlyThePartialTransactionsOfTheStore()
    {
        assertEquals(1, report.partialTransactionsOf("bank"));
        assertEquals(0, report.partialTransactionsOf("ban"));
    }

    @Test
    void aKafkaTransactionMayLackOnlyTheNamedPartitions()
    {
        final List<RecoveryReport.Partial> partial = report.partialKafkaTransactions();
        assertEquals(List.of(100L), partial.stream().map(RecoveryReport.Partial::beganMs).toList());
        assertEquals(List.of("pay/0", "pay/11"),
            List.of("pay/0", "pay/1", "pay/11").stream().filter(partial.get(0)::mayLack).toList());
    }

    @Test
    void onlyAGapLetsAnAppenderRepeatBatches()
    {
        assertEquals(Map.of("out/1", 17L), report.repeatableFrom());
    }
}

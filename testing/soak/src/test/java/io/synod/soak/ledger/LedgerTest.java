// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LedgerTest
{
    private static final long LATER = 10 * Fault.COMMIT_DELAY_NS;
    private static final String REPEATS = "billing receives records again that no fault has left uncommitted: ";

    private final Ledger ledger = new Ledger();

    private void write(final String id, final String log, final long sentNs, final long acknowledgedNs)
    {
        ledger.onSent("orders", id, log, sentNs);
        ledger.onAcknowledged("orders", id, acknowledgedNs);
    }

    private void audit(final String name, final long timeNs, final String... ids)
    {
        ledger.onAudit(name, List.of(ids), timeNs, timeNs + 1);
    }

    private void assertLost(final String records)
    {
        assertEquals(List.of("orders has lost records, and no command has announced that: " + records),
            ledger.takeViolations());
    }

    private void assertViolations(final String... expected)
    {
        assertEquals(List.of(expected), ledger.takeViolations());
    }

    /** Restores a backup that ran from {@code backupNs} to the cut. */
    private void restore(final long backupNs, final long cutNs)
    {
        ledger.announce(Loss.rollback(Loss.ALL_LOGS, backupNs, cutNs, cutNs));
    }

    private void deliver(final String id, final long timeNs)
    {
        ledger.onDelivered("billing", List.of(id), timeNs);
    }

    /** The startup ends, and the consumer receives the record a, at the time 3. */
    private void startBilling()
    {
        ledger.expect("billing", "orders", Guarantee.AT_LEAST_ONCE);
        ledger.onChecked(0, 0);
        write("a", "orders/0", 1, 2);
        deliver("a", 3);
    }

    /** Sends a transaction with one record for each of two partitions, and a value for a key. */
    private void transact(final String id, final long timeNs)
    {
        ledger.onTransaction(List.of(new Write("orders", id + "0", "orders/0", "", ""),
            new Write("orders", id + "1", "orders/1", "", ""), new Write("latest", id, "latest/0", "key", "")), timeNs);
    }

    @Test
    void requiresAWholeTransactionOnceAPartWasSeen()
    {
        transact("a", 1);
        audit("orders", 10, "a0");
        assertEquals(List.of(), ledger.takeViolations());
        audit("orders", 20, "a0");
        assertLost("a1 (orders/1)");
    }

    @Test
    void onlyALaterValueReplacesTheValueOfAKey()
    {
        transact("a", 1);
        transact("b", 2);
        audit("orders", 10, "a0", "a1", "b0", "b1");
        audit("latest", 20, "b");
        assertEquals(List.of(), ledger.takeViolations());
        audit("latest", 30, "a");
        assertViolations("latest has lost records, and no command has announced that: b (latest/0)");
    }

    @Test
    void aRestoreMayLoseOnlyWholeTransactions()
    {
        transact("a", 1);
        transact("b", 2);
        audit("orders", 10, "a0", "a1", "b0", "b1");
        restore(5, 15);
        audit("latest", 20);
        audit("orders", 20, "a0", "a1");
        assertEquals(List.of("a transaction is restored in part: [a0 (orders/0), a1 (orders/1), a (latest/0)]"),
            ledger.takeViolations());
    }

    @Test
    void aDropMayLosePartOfATransaction()
    {
        transact("a", 1);
        audit("orders", 10, "a0", "a1");
        ledger.announce(Loss.drop("orders/1", 15, 15));
        audit("orders", 20, "a0");
        audit("latest", 20, "a");
        assertEquals(List.of(), ledger.takeViolations());
    }

    @Test
    void requiresWhatWasAcknowledgedBeforeTheAudit()
    {
        write("a", "orders/0", 1, 2);
        write("b", "orders/0", 3, 4);
        write("late", "orders/0", 5, 11);
        ledger.onSent("orders", "unknown", "orders/0", 6);
        audit("orders", 10, "a");
        assertLost("b (orders/0)");
    }

    @Test
    void requiresARecordWithAnUnknownOutcomeOnceItWasSeen()
    {
        ledger.expect("billing", "orders", Guarantee.AT_LEAST_ONCE);
        ledger.onSent("orders", "found", "orders/0", 1);
        ledger.onSent("orders", "delivered", "orders/0", 2);
        audit("orders", 10, "found");
        ledger.onDelivered("billing", List.of("delivered"), 15);
        audit("orders", 20);
        assertLost("found (orders/0), delivered (orders/0)");
    }

    @Test
    void rejectsDuplicatesStrangersAndRefusedRecords()
    {
        write("a", "orders/0", 1, 2);
        ledger.onSent("orders", "b", "orders/0", 3);
        ledger.onRefused("orders", "b");
        audit("orders", 10, "a", "a", "b", "c");
        assertEquals(List.of("orders has duplicates: a (2 times)",
            "orders has records whose writer was told that a retry is safe: b (orders/0)",
            "orders has records that were never sent: c"), ledger.takeViolations());
    }

    @Test
    void aDropExcusesOnlyEarlierRecordsOfItsLog()
    {
        write("dropped", "orders/1", 1, 2);
        write("sibling", "orders/10", 3, 4);
        ledger.announce(Loss.drop("orders/1", 5, 5));
        write("later", "orders/1", 6, 7);
        audit("orders", 10);
        assertLost("sibling (orders/10), later (orders/1)");
    }

    @Test
    void aRestoreExcusesOnlyRecordsBetweenTheBackupAndTheStop()
    {
        write("before", "orders/0", 1, 2);
        write("inFlight", "orders/0", 3, 5);
        write("after", "orders/0", 8, 9);
        restore(4, 7);
        audit("orders", 10);
        assertLost("before (orders/0), after (orders/0)");
    }

    @Test
    void aRecordThatHasSurvivedALossIsNotExcusedLater()
    {
        write("a", "orders/0", 5, 6);
        restore(4, 7);
        audit("orders", 10, "a");
        audit("orders", 20);
        assertLost("a (orders/0)");
    }

    @Test
    void aLostRecordIsOwedToNoConsumerAndMustNotReturn()
    {
        ledger.expect("billing", "orders", Guarantee.AT_LEAST_ONCE);
        write("a", "orders/0", 1, 2);
        ledger.announce(Loss.drop("orders/", 3, 3));
        audit("orders", 10);
        assertEquals(List.of(), ledger.arrears(10));
        assertEquals(List.of(), ledger.takeViolations());
        audit("orders", 20, "a");
        assertEquals(List.of("orders has records that were gone before: a (orders/0)"), ledger.takeViolations());
    }

    @Test
    void namesTheConsumerThatSkipsARecord()
    {
        ledger.expect("billing", "orders", Guarantee.AT_LEAST_ONCE);
        ledger.expect("shipping", "orders", Guarantee.AT_LEAST_ONCE);
        write("a", "orders/0", 1, 2);
        write("b", "orders/0", 3, 4);
        List.of("a", "b", "a").forEach(id -> ledger.onDelivered("billing", List.of(id), 5));
        ledger.onDelivered("shipping", List.of("b"), 5);
        assertEquals(List.of("shipping has received 1 later records of orders/0, but skipped: a (orders/0)"),
            ledger.arrears(10));
        assertEquals(List.of(), ledger.takeViolations());
    }

    @Test
    void onlyTheLatestAuditOfACopyCounts()
    {
        ledger.expect("sink", "orders", Guarantee.EXACTLY_ONCE);
        write("a", "orders/0", 1, 2);
        ledger.onDelivered("sink", List.of("a"), 3);
        assertEquals(1, ledger.arrears(10).size());
        audit("sink", 10, "a");
        assertEquals(List.of(), ledger.arrears(10));
        audit("sink", 20);
        assertEquals(List.of("sink has not received records: a (orders/0)"), ledger.arrears(10));
    }

    @Test
    void aRestoreAllowsOneRepeatOfWhatWasHandledSinceTheBackup()
    {
        ledger.expect("xa", "orders", Guarantee.EXACTLY_ONCE_UNTIL_RESTORED);
        ledger.expect("sink", "orders", Guarantee.EXACTLY_ONCE);
        List.of("a", "b", "c").forEach(id -> write(id, "orders/0", 1, 2));
        ledger.onDelivered("xa", List.of("a"), 3);
        ledger.onDelivered("xa", List.of("b"), 5);
        ledger.onDelivered("xa", List.of("c"), 6);
        ledger.onDelivered("sink", List.of("b"), 5);
        restore(4, 7);
        audit("xa", 10, "a", "a", "b", "b", "c", "c", "c");
        audit("sink", 10, "b", "b");
        assertEquals(List.of("xa has duplicates: a (2 times), c (3 times)", "sink has duplicates: b (2 times)"),
            ledger.takeViolations());
    }

    @Test
    void everyLogMustAcknowledgeANewRecord()
    {
        ledger.expect("watch", "etcd", Guarantee.AT_LEAST_ONCE);
        write("a", "orders/0", 6, 7);
        write("b", "orders/1", 4, 8);
        ledger.onSent("orders", "c", "orders/1", 9);
        assertEquals(
            List.of("etcd gets no acknowledgements from []", "orders gets no acknowledgements from [orders/1]"),
            ledger.silentSince(5));
    }

    @Test
    void reportsAViolationOnlyOnce()
    {
        write("a", "orders/0", 1, 2);
        audit("orders", 10);
        assertLost("a (orders/0)");
        audit("orders", 20);
        assertViolations();
    }

    @Test
    void aDeliveryMayBeReportedBeforeItsRecordButNotWithoutIt()
    {
        startBilling();
        deliver("early", 5);
        deliver("stranger", 5);
        ledger.onSent("orders", "early", "orders/0", 4);
        ledger.onChecked(6, 7);
        assertViolations("orders has records that were never sent: stranger");
        audit("orders", 10, "a");
        assertLost("early (orders/0)");
    }

    @Test
    void aDropMustRemoveItsRecords()
    {
        write("a", "orders/0", 1, 2);
        write("duringTheDrop", "orders/0", 3, 5);
        ledger.announce(Loss.drop("orders/", 4, 6));
        audit("orders", 10, "a", "duringTheDrop");
        assertViolations("orders has records that a command must have removed: a (orders/0)");
    }

    @Test
    void aDropExcusesNoAuditBeforeIt()
    {
        write("a", "orders/0", 1, 2);
        ledger.announce(Loss.drop("orders/", 20, 21));
        audit("orders", 10);
        assertLost("a (orders/0)");
    }

    private void commitOffset()
    {
        ledger.onTransaction(List.of(new Write("orders", "a", "orders/groups", "offset", "orders/0")), 1);
        ledger.onAcknowledged("orders", "a", 2);
    }

    @Test
    void anOffsetMayBeMissingOnlyWhileItsPartitionIs()
    {
        commitOffset();
        ledger.announce(Loss.drop("orders/0", 3, 4));
        ledger.announceRepair(15);
        audit("orders", 10);
        audit("orders", 20, "a");
        assertViolations();
        audit("orders", 30);
        assertLost("a (orders/groups)");
    }

    @Test
    void aDroppedOffsetMustNotReturn()
    {
        commitOffset();
        ledger.announce(Loss.drop("orders/groups", 3, 4));
        audit("orders", 10);
        audit("orders", 20, "a");
        assertViolations("orders has records that were gone before: a (orders/groups)");
    }

    @Test
    void aRestoreMustRemoveWhatWasSentAfterTheBackup()
    {
        write("duringTheBackup", "orders/0", 2, 3);
        write("a", "orders/0", 5, 6);
        ledger.announce(Loss.rollback(Loss.ALL_LOGS, 1, 4, 7));
        audit("orders", 10, "duringTheBackup", "a");
        assertViolations("orders has records that a command must have removed: a (orders/0)");
    }

    @Test
    void aRestoreMayLoseOnlyTheEndOfALog()
    {
        write("otherLog", "orders/1", 1, 2);
        write("a", "orders/0", 1, 2);
        write("b", "orders/0", 3, 4);
        write("c", "orders/0", 5, 6);
        restore(0, 7);
        write("new", "orders/0", 8, 9);
        audit("orders", 10, "b", "new");
        assertViolations("a restored log lacks a record, but has a later one: a (orders/0)");
    }

    @Test
    void aRestoreDoesNotExcuseWhatTheNewClusterHasAcknowledged()
    {
        write("resent", "orders/0", 5, 8);
        restore(4, 7);
        audit("orders", 10);
        assertLost("resent (orders/0)");
    }

    @Test
    void aRecoveryMayLoseRecordsOnlyInTheLogsThatLag()
    {
        write("lagging", "orders/0", 5, 6);
        write("current", "orders/1", 5, 6);
        ledger.announce(Loss.rollback(List.of("orders/0"), 4, 4, 7));
        ledger.announce(Loss.none(Loss.ALL_LOGS, 7));
        audit("orders", 10);
        assertLost("current (orders/1)");
    }

    @Test
    void aRecoveryMayTearOnlyTheReportedTransactionsInTheReportedLogs()
    {
        List.of(1, 2, 3).forEach(time -> transact("t" + time + "-", time));
        List.of(1, 2, 3).forEach(time -> ledger.onAcknowledged("orders", "t" + time + "-0", 4));
        ledger.announce(Loss.rollback(List.of("orders/1"), 0, 0, 7));
        ledger.announcePartial(1, "orders/1"::equals);
        ledger.announcePartial(2, "orders/0"::equals);
        audit("orders", 10, "t1-0", "t2-0", "t3-0");
        assertViolations("a transaction is restored in part: [t2-0 (orders/0), t2-1 (orders/1), t2- (latest/0)], " +
            "[t3-0 (orders/0), t3-1 (orders/1), t3- (latest/0)]");
    }

    @Test
    void aGapAllowsOneRepeatOfItsRecords()
    {
        ledger.expect("invoices", "orders", Guarantee.EXACTLY_ONCE);
        List.of("a", "b", "c").forEach(id -> write(id, "orders/0", 1, 2));
        ledger.announceRepeats("invoices", List.of("b", "c"));
        audit("invoices", 10, "a", "a", "b", "b", "c", "c", "c");
        assertViolations("invoices has duplicates: a (2 times), c (3 times)");
    }

    @Test
    void aCheckSettlesAnUnknownOutcome()
    {
        ledger.onSent("orders", "a", "orders/0", 1);
        ledger.onSent("orders", "duringTheCheck", "orders/0", 6);
        ledger.onChecked(5, 9);
        audit("orders", 10, "a", "duringTheCheck");
        assertViolations("orders has records that appeared after a check had found them absent: a (orders/0)");
    }

    @Test
    void judgesTheReplacedValuesOfAKey()
    {
        transact("a", 1);
        transact("aborted", 2);
        transact("b", 3);
        ledger.onRefused("latest", "aborted");
        audit("latest", 10, "aborted", "b", "a");
        assertViolations("latest has records whose writer was told that a retry is safe: aborted (latest/0)",
            "latest has an older value of a key after a newer one: a (latest/0)");
    }

    @Test
    void aRestoreAllowsARepeatOfTheLatestBatchOnlyIfItWasOpen()
    {
        ledger.expect("xa", "orders", Guarantee.EXACTLY_ONCE_UNTIL_RESTORED);
        List.of("open", "committed", "killed").forEach(id -> write(id, "orders/0", 1, 2));
        ledger.onHandling("xa", List.of("killed"), 3);
        audit("xa", 4, "killed");
        ledger.onChecked(4, 6);
        ledger.onHandling("xa", List.of("open", "committed"), 7);
        ledger.onDelivered("xa", List.of("committed"), 8);
        restore(9, 10);
        audit("xa", 20, "open", "open", "committed", "committed");
        assertViolations("xa has duplicates: committed (2 times)");
        audit("xa", 30, "killed", "killed");
        assertViolations("xa has duplicates: killed (2 times)");
    }

    @Test
    void aRecoveryThatKeepsTheMainLogAllowsNoRepeat()
    {
        ledger.expect("xa", "orders", Guarantee.EXACTLY_ONCE_UNTIL_RESTORED);
        write("a", "orders/0", 1, 2);
        ledger.onHandling("xa", List.of("a"), 5);
        ledger.announce(Loss.rollback(List.of("orders/1"), 4, 4, 7));
        ledger.announce(Loss.none(Loss.ALL_LOGS, 7));
        audit("xa", 10, "a", "a");
        assertViolations("xa has duplicates: a (2 times)");
    }

    @Test
    void onlyAKafkaRecordInFlightAtACutMayBeStoredTwice()
    {
        ledger.expectResends("orders/0");
        write("a", "orders/0", 1, 2);
        write("inFlight", "orders/0", 3, 8);
        write("b", "orders/0", 3, 8);
        write("c", "orders/1", 3, 8);
        write("d", "orders/0", 6, 8);
        ledger.announce(Loss.rollback(Loss.ALL_LOGS, 4, 5, 7));
        audit("orders", 10, "a", "a", "inFlight", "inFlight", "b", "b", "b", "c", "c", "d", "d");
        assertViolations("orders has duplicates: a (2 times), b (3 times), c (2 times), d (2 times)");
    }

    /** After a backup, b is delivered but not acknowledged before the cut, and its writer sends it again. */
    private void deliverBeforeARestoreAndAcknowledgeAfterIt()
    {
        startBilling();
        write("lost", "orders/0", 12, 13);
        ledger.onSent("orders", "b", "orders/0", 14);
        deliver("b", 15);
        ledger.announce(Loss.rollback(Loss.ALL_LOGS, 10, 11, 20));
        ledger.onAcknowledged("orders", "b", 21);
        audit("orders", 30, "a", "b");
    }

    @Test
    void aKafkaRecordThatWasDeliveredButNotAcknowledgedMayBeResentToARestoredLog()
    {
        ledger.expectResends("orders/");
        deliverBeforeARestoreAndAcknowledgeAfterIt();
        assertViolations();
    }

    @Test
    void noOtherWriterResendsToARestoredLog()
    {
        deliverBeforeARestoreAndAcknowledgeAfterIt();
        assertEquals(Set.of("orders has records that a command must have removed: b (orders/0)",
            "a restored log lacks a record, but has a later one: lost (orders/0)"),
            Set.copyOf(ledger.takeViolations()));
    }

    @Test
    void aKafkaRecordThatWasAcknowledgedOrSettledBeforeARestoreMustBeGone()
    {
        ledger.expectResends("orders/");
        startBilling();
        write("b", "orders/0", 12, 13);
        ledger.onSent("orders", "c", "orders/0", 14);
        deliver("c", 15);
        ledger.onChecked(16, 17);
        ledger.announce(Loss.rollback(Loss.ALL_LOGS, 10, 11, 20));
        audit("orders", 30, "a", "b", "c");
        assertViolations("orders has records that a command must have removed: b (orders/0), c (orders/0)");
    }

    @Test
    void aConsumerMayRepeatNothingWithoutAFault()
    {
        startBilling();
        ledger.onListed("billing", List.of("a"), 4);
        assertViolations();
        deliver("a", 5);
        assertViolations(REPEATS + "a");
    }

    @Test
    void aFaultLetsAConsumerRepeatOnlyUncommittedRecordsUntilTheNextCheck()
    {
        startBilling();
        write("b", "orders/0", 4, 5);
        deliver("b", LATER - 1);
        ledger.announceFault(LATER);
        deliver("a", LATER + 1);
        deliver("b", LATER + 1);
        assertViolations(REPEATS + "a");
        ledger.onChecked(LATER + 2, LATER + 3);
        deliver("b", LATER + 4);
        assertViolations(REPEATS + "b");
    }

    @Test
    void aResetLetsOnlyItsGroupRepeatOldRecords()
    {
        startBilling();
        ledger.expect("shipping", "orders", Guarantee.AT_LEAST_ONCE);
        ledger.onDelivered("shipping", List.of("a"), 3);
        ledger.announceFault(LATER);
        ledger.announceRewind("shipping");
        ledger.onDelivered("shipping", List.of("a"), LATER + 1);
        deliver("a", LATER + 1);
        assertViolations(REPEATS + "a");
    }

    @Test
    void aConsumerMayStartAtTheEndOnlyIfItsOffsetsWereDropped()
    {
        startBilling();
        ledger.announceFault(4);
        ledger.announceLostOffsets("orders");
        write("skipped", "orders/0", 5, 6);
        ledger.onStartedAtEnd("billing", "orders/0", 7);
        write("b", "orders/0", 8, 9);
        assertEquals(List.of("billing has not received records: b (orders/0)"), ledger.arrears(10));
        assertViolations();
        ledger.onChecked(10, 11);
        ledger.announceFault(12);
        ledger.onStartedAtEnd("billing", "orders/0", 13);
        assertViolations("billing has lost its offset, and skips to the end: orders/0");
    }

    @Test
    void aTransientFailureNeedsAFault()
    {
        ledger.onRetried("orders", "at startup", 1);
        ledger.onChecked(2, 3);
        ledger.onRetried("orders", "a timeout", 4);
        ledger.announceFault(5);
        ledger.onRetried("orders", "during a fault", 6);
        assertViolations("orders fails although nothing disturbs it: a timeout");
    }

    @Test
    void aLossExplainsErrorsOnlyUntilTheNextCheck()
    {
        restore(1, 2);
        assertEquals(1, ledger.recentLosses().size());
        ledger.onChecked(3, 4);
        assertEquals(List.of(), ledger.recentLosses());
    }
}

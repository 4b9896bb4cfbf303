// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.codec.FieldReader;
import io.synod.store.KeyRange;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.PartitionVerdict;
import io.synod.transactions.protocol.Progress;
import io.synod.transactions.protocol.ReadPoint;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

import static io.synod.transactions.ScriptedStore.expectAbort;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a snapshot read survives, and how it fails. */
@Tag("once")
class SnapshotReadTest
{
    private static final List<String> LOGS = List.of("s/partition-0", "s/partition-1", "s/partition-2");
    private static final int WRITES_PER_MIB = 8;

    private static CompletableFuture<Void> set(final ScriptedStore script, final String value)
    {
        return script.write(tx -> Stream.of("a", "i", "q").forEach(key -> tx.put(key, value)));
    }

    /** Opens a snapshot, changes all keys, lets something happen, and expects the old values. */
    private static CompletableFuture<?> readAfter(
        final ScriptedStore script, final Function<ScriptedStore, CompletableFuture<?>> meanwhile)
    {
        return set(script, "old").thenCompose(done -> script.store().withTimeout(Duration.ofMinutes(5))
            .readSnapshotAsync(reads -> set(script, "new").thenCompose(changed -> meanwhile.apply(script))
                // The read's failure must decide the result, although the function hides it.
                .thenCompose(happened -> reads.list(KeyRange.all()).exceptionally(thrown -> List.of()))))
            .thenAccept(all -> assertEquals(List.of("a=old", "i=old", "q=old"), ScriptedStore.textOf(all)));
    }

    /** A partition always keeps 8 MiB of such changes, and in a simulation 8 MiB more for a snapshot read. */
    private static CompletableFuture<?> churn(final ScriptedStore script, final int mebibytes)
    {
        return ScriptedStore.times(mebibytes * WRITES_PER_MIB,
            i -> script.write(tx -> tx.put("b", new byte[(1 << 20) / WRITES_PER_MIB])));
    }

    private static Map<String, Long> sequences(final ScriptedStore script)
    {
        return LOGS.stream().collect(Collectors.toMap(log -> log, script.host()::lastSequence));
    }

    @Test
    void itAppendsNothing()
    {
        ScriptedStore.run(1, script -> set(script, "old").thenCompose(done -> script.after(2)).thenCompose(quiet ->
        {
            final Map<String, Long> before = sequences(script);
            return script.store().readSnapshotAsync(reads -> reads.list(KeyRange.all()))
                .thenAccept(all -> assertEquals(3, all.size())).thenCompose(read -> script.after(2))
                .thenRun(() -> assertEquals(before, sequences(script)));
        }));
    }

    @Test
    void itContinuesAfterAFailoverAndASplit()
    {
        ScriptedStore.run(3, script -> readAfter(script, same ->
        {
            script.host().stopLeader(LOGS.get(0), Duration.ofSeconds(2));
            return script.after(3);
        }));
        ScriptedStore.run(3, script -> readAfter(script, same -> script.store().split("i")));
    }

    @Test
    void itKeepsMoreHistoryThanAPartitionWithoutReaders()
    {
        ScriptedStore.run(1, script -> readAfter(script, same -> churn(script, 12)));
        ScriptedStore.run(1, script -> revision(script).thenCompose(old -> script.write(tx -> tx.put("a", ""))
            .thenCompose(done -> script.after(61)).thenCompose(due -> script.write(tx -> tx.put("a", "")))
            .thenCompose(done -> churn(script, 12))
            // These changes are younger than a minute, and fit the limit.
            .thenCompose(done -> readAt(script, new ReadPoint(0, old + 2, List.of()))))
            .thenAccept(verdict -> assertEquals(Verdict.TRUNCATED, verdict)));
    }

    @Test
    void itFailsOnceTheHistoryIsTooLargeOrTooOld()
    {
        ScriptedStore.run(1, script ->
            expectAbort(Reason.TRUNCATED, LOGS.get(0), readAfter(script, same -> churn(script, 20))));
        ScriptedStore.run(1, script -> expectAbort(Reason.TRUNCATED, "withHistory",
            readAfter(script, same -> script.after(62).thenCompose(due -> churn(script, 12)))));
    }

    @Test
    void itFailsAfterARestoreOrADrop()
    {
        ScriptedStore.run(2, script -> expectAbort(Reason.CLUSTER_REPLACED, "read again", readAfter(script, same ->
            script.after(1).thenRun(() -> script.host().restore(sequences(script))))));
        ScriptedStore.run(2, script -> expectAbort(Reason.CLUSTER_REPLACED, LOGS.get(1),
            readAfter(script, same -> script.host().logs().drop(LOGS.get(1))))
            .thenCompose(done -> expectAbort(Reason.NO_SUCH_LOG, "incomplete, because log " + LOGS.get(1),
                script.store().readSnapshotAsync(reads -> reads.get("a")))));
    }

    @Test
    void aRestoreDuringAQueryFailsItOnlyOnceItHasBegun()
    {
        ScriptedStore.run(1, script ->
        {
            final AtomicBoolean isRestoring = new AtomicBoolean();
            return ScriptedStore.open(script.host(), failingOnce(script.host().logs(), isRestoring))
                .thenCompose(store ->
                {
                    isRestoring.set(true);
                    return store.readSnapshotAsync(reads -> reads.get("a")).thenCompose(found ->
                        expectAbort(Reason.CLUSTER_REPLACED, "read again", store.readSnapshotAsync(reads ->
                        {
                            assertFalse(isRestoring.getAndSet(true));
                            return reads.get("a");
                        })));
                });
        });
    }

    /** Whenever the flag is set, fails the next query as a client does that has sent it before a restore. */
    private static NamedLogs failingOnce(final NamedLogs logs, final AtomicBoolean isDue)
    {
        final ClassLoader loader = SnapshotReadTest.class.getClassLoader();
        final Function<OrderedLog, Object> failing = log -> Proxy.newProxyInstance(loader,
            new Class<?>[]{OrderedLog.class}, (proxy, method, args) ->
                "queryAsync".equals(method.getName()) && isDue.getAndSet(false) ? CompletableFuture.failedFuture(
                    SynodException.unsafeToRetry(Reason.CLUSTER_REPLACED, "restored", null)) :
                method.invoke(log, args));
        return (NamedLogs)Proxy.newProxyInstance(loader, new Class<?>[]{NamedLogs.class}, (proxy, method, args) ->
            "logAsync".equals(method.getName()) ? logs.logAsync((String)args[0]).thenApply(failing) :
            method.invoke(logs, args));
    }

    @Test
    void itCannotBeginWhileAPartitionHasNoQuorum()
    {
        ScriptedStore.run(1, script ->
        {
            script.host().stopLeader(LOGS.get(2), Duration.ofSeconds(10));
            return expectAbort(Reason.TIMED_OUT, "before it could begin",
                script.store().withTimeout(Duration.ofSeconds(2)).readSnapshotAsync(reads -> reads.get("a")));
        });
    }

    @Test
    void aReadPointThatNoClientComputesIsRejected()
    {
        ScriptedStore.run(1, script -> revision(script).thenCompose(old ->
            ScriptedStore.times(2, i -> script.write(tx -> tx.put("a", "text")))
                .thenCompose(done -> readAt(script, new ReadPoint(0, old, List.of(old + 2))))
                .thenAccept(verdict -> assertEquals(Verdict.MALFORMED, verdict))
                .thenCompose(done -> readAt(script, new ReadPoint(0, old + 3, List.of())))
                .thenAccept(verdict -> assertEquals(Verdict.RESTORED, verdict))));
    }

    @Test
    void aSlowTransactionStallsNoWriterAndPointsToSnapshotReads()
    {
        ScriptedStore.run(1, script ->
        {
            final CompletableFuture<?> slow = expectAbort(Reason.TIMED_OUT, "use readSnapshot", script.store()
                .transactAsync(tx -> tx.list(KeyRange.all()).thenCompose(all -> script.after(6))));
            return CompletableFuture.allOf(slow, ScriptedStore.times(32, i -> script.after(1).thenCompose(due ->
                ScriptedStore.write(script.store().withTimeout(Duration.ofMillis(300)), tx -> tx.put("a", "")))));
        });
    }

    @Test
    void pagesSkipAnyNumberOfKeysThatWereCreatedLater()
    {
        ScriptedStore.run(1, script -> readAfter(script, same ->
            script.write(tx -> IntStream.range(0, 2_000).forEach(i -> tx.put("h" + i, "")))));
    }

    private static CompletableFuture<Long> revision(final ScriptedStore script)
    {
        return ask(script, Wire.begin(Wire.PROGRESS).writeLong(-1)).thenApply(reply ->
        {
            assertTrue(PartitionVerdict.read(reply).verdict() == Verdict.OK && reply.readLong() > 0);
            return Progress.read(reply).revision();
        });
    }

    private static CompletableFuture<Verdict> readAt(final ScriptedStore script, final ReadPoint point)
    {
        final FieldWriter query = Wire.begin(Wire.READ_AT);
        Span.ALL.write(query);
        point.write(query.writeInt(1).writeBoolean(false));
        return ask(script, query).thenApply(Verdict::read);
    }

    private static CompletableFuture<FieldReader> ask(final ScriptedStore script, final FieldWriter query)
    {
        return script.host().logs().log(LOGS.get(0)).queryAsync(query.toBytes(), Consistency.LINEARIZABLE)
            .thenApply(FieldReader::new);
    }
}

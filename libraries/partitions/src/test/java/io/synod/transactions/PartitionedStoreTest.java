// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.Caller;
import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.failure.Reason;
import io.synod.messaging.Messaging;
import io.synod.messaging.codec.FieldReader;
import io.synod.simulation.LogsHost;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.support.Causes;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.PartitionVerdict;
import io.synod.transactions.protocol.ReadMark;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Scripted cases in virtual time. The store has partitions 0, 1 and 2, which start at "", "h" and "p". */
class PartitionedStoreTest
{
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Map<String, List<ReplicatedStateMachine>> machines = new HashMap<>();
    private LogsHost host;
    private PartitionedStore store;

    private void script(final Supplier<CompletableFuture<?>> steps)
    {
        final MachineKind kind = PartitionedStore.machineKind();
        final MachineKind watched = new MachineKind()
        {
            @Override
            public String name()
            {
                return kind.name();
            }

            @Override
            public ReplicatedStateMachine create(final MachineContext context)
            {
                final ReplicatedStateMachine machine = kind.create(context);
                machines.computeIfAbsent(context.logName(), name -> new ArrayList<>()).add(machine);
                return machine;
            }
        };
        Simulation.ofLogs(watched).withoutConsensus()
            .log("s/partition-0", Messaging.options(kind.name())).withoutFaults()
            .atStart(newHost ->
            {
                host = newHost;
                return PartitionedStore.open(host.logs(), "s", host.executor(), host.clock(), host.random())
                    .thenAccept(opened -> store = opened)
                    .thenCompose(opened -> store.split("h")).thenCompose(split -> store.split("p"))
                    .thenCompose(split -> put(store, "a", "i", "q")).thenCompose(put -> host.after(SECOND))
                    .thenCompose(quiet -> steps.get());
            }).run(Seeds.first(3));
    }

    private static CompletableFuture<Void> put(final PartitionedStore to, final String... keys)
    {
        return to.transactAsync(tx ->
        {
            Stream.of(keys).forEach(key -> tx.put(key, key));
            return CompletableFuture.completedFuture(null);
        });
    }

    private static String keysOf(final List<KeyValue> found)
    {
        return found.stream().map(KeyValue::key).collect(Collectors.joining(" "));
    }

    private CompletableFuture<Void> expectKeys(final String expected)
    {
        return store.transactAsync(tx -> tx.list(KeyRange.all()))
            .thenAccept(all -> assertEquals(expected, keysOf(all)));
    }

    private static <X extends Throwable> CompletableFuture<X> failure(
        final Class<X> type, final CompletableFuture<?> of)
    {
        return of.handle((value, thrown) -> assertInstanceOf(type, Causes.unwrap(thrown)));
    }

    private static CompletableFuture<Void> expectAbort(
        final Reason reason, final String words, final CompletableFuture<?> of)
    {
        return failure(TransactionAbortedException.class, of).thenAccept(aborted ->
        {
            assertEquals(reason, aborted.reason());
            assertTrue(aborted.isRetrySafe());
            assertTrue(aborted.getMessage().contains(words), aborted.getMessage());
        });
    }

    @Test
    void aTransactionInOnePartitionIsOneCommand()
    {
        script(() ->
        {
            final long before = host.lastSequence("s/partition-1");
            return store.transactAsync(tx -> tx.get("i").thenAccept(found -> tx.put("j", found.get().value())))
                .thenCompose(done -> expectKeys("a i j q")).thenCompose(done -> host.after(SECOND))
                .thenRun(() -> assertEquals(before + 1, host.lastSequence("s/partition-1")));
        });
    }

    @Test
    void readsSeeTheTransactionsOwnWritesAcrossPartitions()
    {
        script(() -> store.transactAsync(tx ->
        {
            tx.delete("a");
            tx.put("b", "new");
            tx.delete("i");
            tx.put("z", "new");
            return tx.list(KeyRange.all(), 2).thenAccept(first -> assertEquals("b q", keysOf(first)))
                .thenCompose(done -> tx.get("a")).thenAccept(gone -> assertEquals(Optional.empty(), gone))
                .thenCompose(done -> tx.get("z")).thenAccept(own -> assertEquals("new", own.get().text()));
        }).thenCompose(done -> expectKeys("b q z")));
    }

    @Test
    void pagesAndALargeSplitLoseNoKey()
    {
        final List<String> keys = IntStream.range(10_000, 20_000).mapToObj(i -> "i" + i).toList();
        script(() -> put(store, keys.toArray(String[]::new)).thenCompose(done -> store.split("i10500"))
            .thenCompose(done -> expectKeys("a i " + String.join(" ", keys) + " q"))
            .thenCompose(done -> host.after(SECOND)).thenCompose(done -> store.partitions(SECOND))
            .thenAccept(all -> assertEquals(List.of(1L, 501L, 9_500L, 1L), all.stream().map(StorePartition::keys)
                .toList()))
            .thenCompose(done -> store.split("i10500")).thenCompose(again -> store.partitions(SECOND))
            .thenAccept(all -> assertEquals(4, all.size())));
    }

    @Test
    void aPhantomMakesTheFunctionRunAgain()
    {
        script(() ->
        {
            final AtomicInteger runs = new AtomicInteger();
            return store.transactAsync(tx -> tx.list(KeyRange.prefix("r")).thenCompose(found ->
            {
                tx.put("b" + found.size(), "");
                return runs.incrementAndGet() == 1 ? host.after(Duration.ZERO).thenCompose(due -> put(store, "r1")) :
                    CompletableFuture.completedFuture(null);
            })).thenCompose(done -> expectKeys("a b1 i q r1"));
        });
    }

    @Test
    void aFunctionThatIsSlowerThanAClaimsLifetimeCommitsAtItsSecondAttempt()
    {
        script(() ->
        {
            final AtomicInteger runs = new AtomicInteger();
            final CompletableFuture<Void> slow = store.transactAsync(tx -> tx.get("i").thenCompose(found ->
            {
                runs.incrementAndGet();
                tx.put("b", "");
                return host.after(SECOND.multipliedBy(3));
            }));
            return StoreClient.repeat(tries -> put(store, "i").thenCompose(put -> host.after(SECOND.dividedBy(10)))
                    .thenApply(due -> slow.isDone() ? runs.get() : null))
                .thenAccept(count -> assertEquals(2, count)).thenCompose(done -> expectKeys("a b i q"));
        });
    }

    @Test
    void theFunctionsExceptionLeavesAndNothingIsWritten()
    {
        script(() -> failure(ArithmeticException.class, store.transactAsync(tx ->
        {
            tx.put("b", "");
            return tx.list(KeyRange.all()).thenRun(() ->
            {
                throw new ArithmeticException();
            });
        })).thenCompose(failed -> expectKeys("a i q")));
    }

    @Test
    void aTransactionThatIsTooLargeOrTooSlowNamesTheLimitAndLeavesNothing()
    {
        script(() -> expectAbort(Reason.TOO_LONG, "262144 bytes", store.transactAsync(tx ->
        {
            tx.put("b", new byte[200_000]);
            assertThrows(TransactionAbortedException.class, () -> tx.put("r", new byte[100_000]));
            return CompletableFuture.completedFuture("the function ignores the error");
        })).thenCompose(done -> expectAbort(Reason.TIMED_OUT, "1000 ms", store.withTimeout(SECOND).transactAsync(tx ->
        {
            tx.put("b", "");
            return host.after(SECOND.multipliedBy(2));
        }))).thenCompose(done -> host.after(SECOND.multipliedBy(3))).thenCompose(done -> expectKeys("a i q")));
    }

    @Test
    void aParticipantWithoutQuorumHoldsOtherPartitionsKeysOnlyUntilTheVoteTimeout()
    {
        // Only the partition with the write can coordinate.
        script(() -> failure(UnknownTransactionException.class, store.withTimeout(SECOND).transactAsync(tx ->
            tx.get("q").thenAccept(found ->
            {
                tx.put("b", "");
                host.stopLeader("s/partition-2", SECOND.multipliedBy(60));
            })))
            .thenCompose(unknown -> store.partitions(SECOND.dividedBy(10))
                .thenAccept(all ->
                {
                    assertEquals(List.of(true, true, false), all.stream().map(StorePartition::isResponding).toList());
                    assertEquals(unknown.transactionId(), all.get(0).waiting().get(0).transactionId());
                    assertEquals(List.of("s/partition-2"), all.get(0).waiting().get(0).awaitedLogs());
                })
                .thenCompose(shown -> put(store.withTimeout(SECOND.multipliedBy(3)), "b"))
                .thenCompose(free -> store.outcome(unknown.transactionId()))
                .thenAccept(outcome -> assertEquals(TransactionOutcome.ABORTED, outcome))
                .thenCompose(done -> host.after(Duration.ofSeconds(70))).thenCompose(done -> expectKeys("a b i q"))));
    }

    /** Starts a transaction that partition 0 coordinates, and stops that log once partition 1 has been asked. */
    private CompletableFuture<Void> loseCoordinator(final Duration duration)
    {
        final long before = host.lastSequence("s/partition-1");
        final CompletableFuture<Void> txn = store.withTimeout(SECOND).transactAsync(tx ->
            tx.get("i").thenAccept(found -> tx.put("b", "")));
        return StoreClient.repeat(tries -> host.after(Duration.ofNanos(5_000))
            .thenApply(due -> host.lastSequence("s/partition-1") > before ? true : null))
            .thenRun(() -> host.stopLeader("s/partition-0", duration)).thenCompose(stopped -> txn);
    }

    @Test
    void locksAreFreeSoonAfterTheCoordinatorHasANewLeader()
    {
        script(() -> loseCoordinator(Duration.ofMillis(300))
            .thenCompose(committed -> put(store.withTimeout(Duration.ofMillis(100)), "i"))
            .thenCompose(done -> expectKeys("a b i q")));
    }

    @Test
    void aParticipantNamesTheCoordinatorThatItWaitsFor()
    {
        script(() -> failure(UnknownTransactionException.class, loseCoordinator(SECOND.multipliedBy(20)))
            .thenCompose(unknown -> expectAbort(Reason.TIMED_OUT, "a conflict in s/partition-1",
                    put(store.withTimeout(SECOND.multipliedBy(6)), "i", "j"))
                .thenRun(() -> assertTrue(alarms().contains("wait for s/partition-0") &&
                    alarms().contains(unknown.transactionId()), alarms()))
                .thenCompose(shown -> put(store.withTimeout(SECOND), "j"))
                .thenCompose(unrelated -> store.outcome(unknown.transactionId())))
            .thenCompose(outcome -> expectKeys(outcome == TransactionOutcome.COMMITTED ? "a b i j q" : "a i j q"))
            .thenCompose(done -> host.after(SECOND)).thenRun(() -> assertEquals("", alarms())));
    }

    private String alarms()
    {
        return machines.get("s/partition-1").stream().map(machine -> machine.limit().alarm()).filter(Objects::nonNull)
            .collect(Collectors.joining("\n"));
    }

    @Test
    void anOutcomeThatIsTooOldIsUnknownAndItsTransactionIsRejected()
    {
        script(() -> store.outcome("1-2-3@0").thenAccept(outcome -> assertEquals(TransactionOutcome.UNKNOWN, outcome))
            .thenCompose(done ->
            {
                final FieldWriter late = Wire.begin(Wire.COMMIT, new Stamp(1, 2, 3));
                Stamp.LAST.write(late);
                final TxnPart part = new TxnPart(0, List.of(), List.of(new KeyWrite(new byte[]{'b'}, new byte[0])));
                return submit(late.writeInt(0).writeAll(List.of(part), TxnPart::write).toBytes());
            })
            .thenAccept(reply -> assertEquals(Verdict.STALE, Verdict.read(new FieldReader(reply))))
            .thenRun(() -> assertThrows(IllegalArgumentException.class, () -> store.outcome("1-2@0"))));
    }

    private CompletableFuture<byte[]> submit(final byte[] command)
    {
        return host.logs().log("s/partition-0").submitAsync(command);
    }

    /** Another partition may have confirmed its part before the restore, when this key had another value. */
    @Test
    void aCheckWithoutLocksDoesNotTrustAKeyThatARestoreHasTakenBack()
    {
        final FieldWriter read = Wire.begin(Wire.READ);
        Span.of(new byte[]{'a'}).write(read);
        script(() -> ask(read.writeInt(1)).thenCompose(page ->
        {
            PartitionVerdict.read(page);
            page.readLong();
            final FieldWriter check = Wire.begin(Wire.CHECK).writeBoolean(false);
            new TxnPart(0, List.of(ReadMark.read(page)), List.of()).write(check);
            final Map<String, Long> cut = Map.of("s/partition-0", host.lastSequence("s/partition-0"));
            return put(store, "a").thenRun(() -> host.restore(cut)).thenCompose(restored -> host.after(SECOND))
                .thenCompose(due -> ask(check));
        }).thenAccept(reply -> assertEquals(Verdict.UNSURE, Verdict.read(reply))));
    }

    private CompletableFuture<FieldReader> ask(final FieldWriter query)
    {
        return host.logs().log("s/partition-0").queryAsync(query.toBytes(), Consistency.LINEARIZABLE)
            .thenApply(FieldReader::new);
    }

    @Test
    void aNestedTransactionMayReadButNotWrite()
    {
        script(() -> expectAbort(Reason.MISUSE, "inside the function", store.transactAsync(tx -> put(store, "b")))
            .thenCompose(done -> expectAbort(Reason.MISUSE, "inside the function",
                store.transactAsync(tx -> tx.get("i").thenCompose(found -> put(store, "j")))))
            .thenCompose(done -> store.transactAsync(tx -> expectKeys("a i q"))));
    }

    @Test
    void onlyTheKeysOfADroppedOrReplacedPartitionFail()
    {
        for (final String log : List.of("s/partition-0", "s/partition-1", "s/partition-2"))
        {
            final String lost = log.endsWith("0") ? "a" : log.endsWith("1") ? "i" : "q";
            script(() -> host.logs().drop(log).thenCompose(dropped -> expectGap(log, lost))
                .thenCompose(done -> host.logs().create(log, LogOptions.defaults()))
                .thenCompose(plain -> expectGap(log, lost)).thenCompose(done -> host.logs().drop(log))
                .thenCompose(dropped -> host.logs().create(log, Messaging.options(Wire.MACHINE_KIND)))
                .thenCompose(empty -> expectGap(log, lost)));
        }
    }

    private CompletableFuture<Void> expectGap(final String log, final String lost)
    {
        final String words = "store s is incomplete, because log " + log;
        return expectAbort(Reason.NO_SUCH_LOG, words, store.transactAsync(tx -> tx.get(lost)))
            .thenCompose(done -> expectAbort(Reason.NO_SUCH_LOG, words, put(store, lost)))
            .thenCompose(done -> expectAbort(Reason.NO_SUCH_LOG, words, expectKeys("")))
            .thenCompose(done -> failure(GapException.class, store.split(lost + "x")))
            .thenCompose(done -> put(store, Stream.of("a", "i", "q").filter(key -> !key.equals(lost))
                .toArray(String[]::new)))
            .thenCompose(done -> store.partitions(SECOND))
            .thenAccept(all -> assertEquals(List.of(log), all.stream().filter(each -> each.range().isEmpty())
                .map(StorePartition::log).toList()));
    }

    @Test
    void aSplitDoesNotReuseTheNumberOfADroppedPartition()
    {
        script(() -> host.logs().drop("s/partition-2").thenCompose(dropped -> store.split("c"))
            .thenCompose(split -> host.logs().list("s/")).thenAccept(all -> assertEquals(
                List.of("s/partition-0", "s/partition-1", "s/partition-3"), all.stream().map(LogInfo::name).toList())));
    }

    @Test
    void aRestoreThatUndoesASplitIsNoGap()
    {
        afterUndoneSplit(() -> store.transactAsync(tx -> tx.get("y").thenAccept(lost -> tx.put("z", "")))
            .thenCompose(done -> expectKeys("a i q z")));
    }

    @Test
    void aScanAcrossASplitThatWasUndoneCommits()
    {
        afterUndoneSplit(() -> expectKeys("a i q"));
    }

    private void afterUndoneSplit(final Supplier<CompletableFuture<?>> steps)
    {
        final Map<String, Long> cut = new HashMap<>();
        script(() ->
        {
            IntStream.range(0, 3).mapToObj(i -> "s/partition-" + i)
                .forEach(log -> cut.put(log, host.lastSequence(log)));
            return store.split("x").thenCompose(split -> put(store, "y")).thenRun(() -> host.restore(cut))
                .thenCompose(restored -> steps.get());
        });
    }

    /** The new store gives the key the same revision, so its validation alone would accept the old value. */
    @Test
    void anAttemptDoesNotCommitWhatItReadFromAnEarlierStoreOfTheSameName()
    {
        script(() ->
        {
            final List<String> seen = new ArrayList<>();
            return recreateWith("old").thenCompose(done -> store.transactAsync(tx -> tx.get("k").thenCompose(found ->
            {
                seen.add(found.orElseThrow().text());
                tx.put("copy", "");
                return seen.size() == 1 ? recreateWith("new") : CompletableFuture.completedFuture(null);
            }))).thenRun(() -> assertEquals(List.of("old", "new"), seen));
        });
    }

    private CompletableFuture<?> recreateWith(final String value)
    {
        return PartitionedStore.drop(host.logs(), "s")
            .thenCompose(dropped -> host.logs().create("s/partition-0", Messaging.options(Wire.MACHINE_KIND)))
            .thenCompose(created -> store.transactAsync(tx -> tx.get("k").thenAccept(none -> tx.put("k", value))));
    }

    @Test
    void aFullPartitionRejectsPutsAndTakesDeletes()
    {
        script(() -> submit(new byte[]{Wire.HEAP_FULL})
            .thenCompose(full -> expectAbort(Reason.LIMIT_REACHED, "s/partition-0", put(store, "b", "r")))
            .thenCompose(done -> store.transactAsync(tx ->
            {
                tx.delete("a");
                return CompletableFuture.completedFuture(null);
            }))
            .thenCompose(done -> host.after(SECOND.multipliedBy(4))).thenCompose(done -> put(store, "c"))
            .thenCompose(done -> expectKeys("c i q")));
    }

    @Test
    void damagedRequestsStopNoReplica()
    {
        final FieldWriter commit = Wire.begin(Wire.COMMIT, new Stamp(1_700_000_000_000_000_000L, 2, 3));
        Stamp.LAST.write(commit);
        final byte[] whole = commit.writeInt(0).writeAll(Stream.of(0, 1).map(number -> new TxnPart(number,
            List.of(new ReadMark(Span.of(new byte[]{(byte)('b' + 8 * number)}), 0, 0, 0)),
            List.of(new KeyWrite(new byte[]{(byte)('c' + 8 * number)}, null)))).toList(), TxnPart::write).toBytes();
        script(() -> CompletableFuture.allOf(IntStream.range(0, 1_500).mapToObj(i ->
        {
            final byte[] bytes =
                Arrays.copyOf(whole, i % 3 == 0 ? 1 + host.random().nextInt(whole.length) : whole.length);
            for (int n = 0; n < 3; n++)
            {
                bytes[host.random().nextInt(bytes.length)] = (byte)(host.random().nextInt(5) - 1);
            }
            bytes[0] = (byte)(i % 2 == 0 ? Wire.COMMIT : Wire.COMMIT + host.random().nextInt(0x18));
            return submit(bytes)
                .thenCompose(reply -> host.logs().log("s/partition-0").queryAsync(bytes, Consistency.LINEARIZABLE));
        }).toArray(CompletableFuture<?>[]::new)).thenCompose(done -> host.after(SECOND.multipliedBy(5)))
            .thenCompose(done -> expectKeys("a i q")));
    }

    @Test
    void splitsNeedAnAdministratorAndTransactionsTheRightToRead()
    {
        script(() -> CompletableFuture.completedFuture(null));
        final StateLimit limit = machines.get("s/partition-0").get(0).limit();
        final BiFunction<Caller, Integer, Integer> logged = (caller, kind) ->
            (int)limit.authorize(caller, new UnsafeBuffer(new byte[]{kind.byteValue()}), 0, 1, Objects::requireNonNull)
                .getByte(0);
        final Caller user = new Caller("app", "", true, true, false);
        final Caller administrator = new Caller("ops", "", true, true, true);
        assertEquals(Wire.COMMIT, logged.apply(user, Wire.COMMIT));
        assertEquals(Wire.FORBIDDEN, logged.apply(new Caller("writer", "", true, false, false), Wire.COMMIT));
        assertEquals(Wire.FORBIDDEN, logged.apply(user, Wire.SPLIT));
        assertEquals(Wire.SPLIT, logged.apply(administrator, Wire.SPLIT));
        assertEquals(Wire.FORBIDDEN, logged.apply(administrator, Wire.HEAP_FULL));
    }
}

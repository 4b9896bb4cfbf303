// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.MachineKind;
import io.synod.messaging.Messaging;
import io.synod.messaging.codec.FieldReader;
import io.synod.recovery.copy.Finding;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.SimulatedCopy;
import io.synod.simulation.Simulation;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.transactions.AsyncTransaction;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.StorePartition;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Wire;

import static io.synod.recovery.Disasters.check;

/**
 * A partitioned store is split, written to and recovered from lagging copies. Each attempt writes three keys with its
 * own mark. In the end the store has all or none of them, as the reports say, and no lock.
 */
public final class RecoveredStoreSeeds
{
    private static final MachineKind KIND = PartitionedStore.machineKind();
    private static final String LETTERS = "abcdefgh";
    private static final int KEYS_PER_MARK = 3;
    /** Large values, so that a split takes several messages. */
    private static final int BALLAST_KEYS = 4;
    private static final int BALLAST_LENGTH = 33 << 10;

    /** What the reports have said about the marks. */
    private static final class Reports
    {
        private final Map<String, String> marksById = new HashMap<>();
        private final Map<String, Integer> expectedKeys = new HashMap<>();
        private final Set<String> partial = new HashSet<>();
        private final Set<String> unknown = new HashSet<>();
        private boolean mayLackBallast;
    }

    private RecoveredStoreSeeds()
    {
    }

    public static Disasters.Result run(final long seed)
    {
        return Disasters.Result.of(simulation(finding -> {}).findFailure(seed).orElse(null));
    }

    static LogsSimulation simulation(final Consumer<Finding> seen)
    {
        return Simulation.ofLogs(KIND).withoutConsensus().log("s/partition-0", Messaging.options(KIND.name()))
            .atStart(host -> open(host).thenCompose(store -> store.split("c").thenCompose(split -> store.split("e"))
                .thenCompose(split -> store.transactAsync(RecoveredStoreSeeds::putBallast)))
                .thenRun(() -> Disasters.keepAll(host)))
            .programs(4, host -> Disasters.repeat(host, 30,
                () -> open(host).thenCompose(store -> store.transactAsync(tx -> write(host, tx)))))
            .programs(1, host -> Disasters.repeat(host, 1_500, () -> open(host).thenCompose(store -> split(host, store))
                .thenRun(() -> recoverSometimes(host, seen))))
            .programs(1, host -> Disasters.repeat(host, 2_000, () -> recover(host, seen)))
            .atEnd(host -> host.after(Duration.ofSeconds(15)).thenCompose(quiet -> open(host))
                .thenCompose(store -> audit(host, store)));
    }

    static CompletableFuture<PartitionedStore> open(final LogsHost host)
    {
        return PartitionedStore.open(host.logs(), "s", host.executor(), host.clock(), host.random());
    }

    private static CompletableFuture<?> split(final LogsHost host, final PartitionedStore store)
    {
        return store.split(letter(host) + "/" + host.random().nextInt(10));
    }

    private static char letter(final LogsHost host)
    {
        return LETTERS.charAt(host.random().nextInt(LETTERS.length()));
    }

    private static CompletableFuture<Void> putBallast(final AsyncTransaction tx)
    {
        for (int i = 0; i < BALLAST_KEYS; i++)
        {
            tx.put("z" + i, new byte[BALLAST_LENGTH]);
        }
        return CompletableFuture.completedFuture(null);
    }

    /** The hot key makes some prepares fail. */
    private static CompletableFuture<?> write(final LogsHost host, final AsyncTransaction tx)
    {
        final String mark = Long.toString(host.random().nextLong() >>> 20);
        final String hot = letter(host) + "-hot";
        for (int i = 0; i < KEYS_PER_MARK; i++)
        {
            tx.put(letter(host) + "/" + mark + "/" + i, "");
        }
        return tx.get(hot).thenRun(() -> tx.put(hot, mark));
    }

    private static String markOf(final byte[] key)
    {
        final String[] parts = new String(key, StandardCharsets.US_ASCII).split("/", -1);
        return parts.length == 3 ? parts[1] : "";
    }

    /** Just after a split, the copies often end in the middle of it. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private static void recoverSometimes(final LogsHost host, final Consumer<Finding> seen)
    {
        if (host.isFaultPeriod() && host.random().nextInt(3) == 0)
        {
            recover(host, seen);
        }
    }

    private static CompletableFuture<?> recover(final LogsHost host, final Consumer<Finding> seen)
    {
        final Reports reports = host.shared(Reports.class, Reports::new);
        final List<SimulatedCopy> copies = Disasters.survive(host);
        copies.forEach(copy -> copy.decidedCommands().forEach(command -> noteMark(command, reports)));
        final Set<String> aborted = new HashSet<>();
        copies.forEach(copy -> copy.decidedCommands().forEach(command -> noteAborts(command, aborted)));
        for (final Finding finding : Disasters.recover(host, copies, Map.of(KIND.name(), KIND)))
        {
            seen.accept(finding);
            final String mark = reports.marksById.get(finding.subject());
            check(finding.kind() == Finding.Kind.ABORTED || !aborted.contains(finding.subject().split("@", -1)[0]),
                "the coordinator had aborted it: " + finding);
            switch (finding.kind())
            {
                case COMMITTED -> reports.expectedKeys.put(mark, KEYS_PER_MARK);
                case ABORTED -> reports.expectedKeys.put(mark, 0);
                case PARTIAL -> reports.partial.add(mark);
                case GAP -> reports.unknown.addAll(reports.marksById.values());
                default -> check(finding.kind() == Finding.Kind.SPLIT, "unexpected: " + finding);
            }
            reports.mayLackBallast |= finding.text().endsWith("may be lost.");
        }
        return CompletableFuture.completedFuture(null);
    }

    /** The kind follows the magic number of an envelope, and 1 is a delivery. */
    private static void noteAborts(final byte[] command, final Set<String> aborted)
    {
        if (Messaging.isReserved(new UnsafeBuffer(command), 0, command.length) && command[Long.BYTES] == 1)
        {
            final FieldReader in = new FieldReader(Arrays.copyOfRange(command, Long.BYTES + 1, command.length));
            in.readInt();
            in.readText();
            in.readLong();
            in.readLong();
            in.readAll(FieldReader::readBytes).stream()
                .filter(message -> message[0] == Wire.DECISION && message[message.length - 1] == 0)
                .map(message -> new FieldReader(Arrays.copyOfRange(message, 1, message.length)))
                .forEach(decision -> aborted.add(Stamp.read(decision).toString()));
        }
    }

    private static void noteMark(final byte[] command, final Reports reports)
    {
        final FieldReader in = new FieldReader(command);
        if (in.readByte() == Wire.COMMIT)
        {
            final Stamp id = Stamp.read(in);
            Stamp.read(in);
            in.readAll(Stamp::read);
            final List<TxnPart> parts = in.readAll(TxnPart::read);
            parts.stream().flatMap(part -> part.writes().stream()).map(write -> markOf(write.key()))
                .filter(mark -> !mark.isEmpty())
                .forEach(mark -> reports.marksById.put(id + "@" + parts.get(0).partition(), mark));
        }
    }

    private static CompletableFuture<?> audit(final LogsHost host, final PartitionedStore store)
    {
        return store.partitions(Duration.ofSeconds(10)).thenCompose(partitions ->
        {
            checkPartitions(partitions);
            return store.transactAsync(tx -> tx.list(KeyRange.all()).thenApply(keys ->
            {
                // This commits only if no partition refuses its keys for a split.
                LETTERS.chars().forEach(letter -> tx.put((char)letter + "-end", ""));
                tx.put("zz", "");
                return keys;
            })).thenAccept(keys ->
            {
                check(partitions.stream().mapToLong(StorePartition::keys).sum() == keys.size(),
                    "keys were left behind by a split: " + partitions);
                checkKeys(keys, host.shared(Reports.class, Reports::new));
            });
        });
    }

    private static void checkPartitions(final List<StorePartition> partitions)
    {
        byte[] next = new byte[0];
        for (final StorePartition partition : partitions)
        {
            check(partition.isResponding() && partition.waiting().isEmpty(), "locks remain: " + partition);
            if (partition.range().isPresent())
            {
                check(Arrays.equals(next, partition.range().get().fromKey()), "bad ranges: " + partitions);
                next = partition.range().get().limitKey();
            }
        }
        check(next == null, "the last keys have no partition: " + partitions);
    }

    private static void checkKeys(final List<KeyValue> keys, final Reports reports)
    {
        check(reports.mayLackBallast || keys.stream().filter(key -> key.key().startsWith("z")).count() == BALLAST_KEYS,
            "a split has lost keys, and no report says so");
        final Map<String, Integer> counts =
            keys.stream().collect(Collectors.toMap(key -> markOf(key.keyBytes()), key -> 1, Integer::sum));
        counts.remove("");
        reports.expectedKeys.keySet().forEach(mark -> counts.putIfAbsent(mark, 0));
        counts.keySet().removeAll(reports.unknown);
        counts.keySet().removeAll(reports.partial);
        counts.forEach((mark, count) -> check(count.equals(reports.expectedKeys.getOrDefault(mark, KEYS_PER_MARK)),
            "the store has " + count + " keys of " + mark + ", which the reports do not explain"));
    }
}

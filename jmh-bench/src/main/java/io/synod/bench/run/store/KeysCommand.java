// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.store;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.pause.MachinePauses;
import io.synod.bench.run.harness.Scenario;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.store.engine.Keyspace;
import io.synod.store.engine.KeyspaceView;
import io.synod.support.FileTrees;

import static io.synod.bench.run.harness.Text.format;

@Command(
    name = "keys",
    description = "Measures a store with many keys in this JVM: memory, snapshot time, and put latency during a " +
    "snapshot. Set the heap size with SYNOD_JAVA_OPTS.")
public final class KeysCommand extends Scenario
{
    private static final int BUFFER_LENGTH = 1 << 16;
    private static final int SECTION = 0;
    private static final long WARM_UP_NS = TimeUnit.SECONDS.toNanos(5);

    @Option(names = "--keys", defaultValue = "5000000", description = "Number of keys (default: ${DEFAULT-VALUE}).")
    private int keys;

    @Option(names = "--payload", defaultValue = "100", description = "Value size in bytes (default: ${DEFAULT-VALUE}).")
    private int payload;

    @Option(names = "--rate", defaultValue = "20000", description = "Puts per second (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Override
    protected void run() throws IOException
    {
        requirePositive("--keys", keys);
        requirePositive("--rate", rate);
        requireRange("--payload", payload, 0, Integer.MAX_VALUE);
        final long emptyBytes = usedBytes();
        Keyspace keyspace = new Keyspace();
        for (int i = 0; i < keys; i++)
        {
            put(keyspace, i);
        }
        output("heap per key: %d bytes, of which key and value are %d", (usedBytes() - emptyBytes) / keys,
            key(0).length + payload);
        final DiskSnapshotStorage storage = new DiskSnapshotStorage(Files.createTempDirectory("synod-bench-keys"));
        try (SnapshotStore snapshots = SnapshotStore.open(storage, true))
        {
            final SnapshotInfo written = write(keyspace, snapshots);
            keyspace = new Keyspace();
            final long fromNs = System.nanoTime();
            try (SnapshotReader reader = snapshots.open(written);
                InputStream in = new BufferedInputStream(reader.section(SECTION), BUFFER_LENGTH))
            {
                KeyspaceView.read(keyspace, in);
            }
            output("%,d keys read in %.1f s", keyspace.keys(), (System.nanoTime() - fromNs) / 1e9);
        }
        finally
        {
            FileTrees.tryDelete(storage.directory().getParent());
        }
    }

    private SnapshotInfo write(final Keyspace keyspace, final SnapshotStore snapshots)
    {
        // Warm up the JIT, because a real member has been running for a while when it takes a snapshot.
        putFor(keyspace, WARM_UP_NS);
        final long fromNs = System.nanoTime();
        final KeyspaceView view = keyspace.freeze();
        final long frozenNs = System.nanoTime();
        final CompletableFuture<SnapshotInfo> written = CompletableFuture.supplyAsync(() -> write(view, snapshots));
        final String puts = putUntil(keyspace, written::isDone);
        final SnapshotInfo snapshot = written.join();
        final long writtenNs = System.nanoTime() - fromNs;
        output("snapshot of %,d MiB written in %.1f s, its view frozen in %.1f ms; meanwhile %s",
            snapshot.length() >> 20, writtenNs / 1e9, (frozenNs - fromNs) / 1e6, puts);
        output("for as long without a snapshot %s", putFor(keyspace, writtenNs));
        return snapshot;
    }

    private String putFor(final Keyspace keyspace, final long durationNs)
    {
        final long endNs = System.nanoTime() + durationNs;
        return putUntil(keyspace, () -> System.nanoTime() - endNs >= 0);
    }

    /**
     * Puts keys at the requested rate. Reports the duration of the slowest put, and the longest time from a put's
     * scheduled start to its completion.
     */
    private String putUntil(final Keyspace keyspace, final BooleanSupplier isDone)
    {
        long longestNs = 0;
        long latestNs = 0;
        int puts = 0;
        try (MachinePauses pauses = new MachinePauses())
        {
            final long everyNs = TimeUnit.SECONDS.toNanos(1) / rate;
            for (long dueNs = System.nanoTime(); !isDone.getAsBoolean(); dueNs += everyNs)
            {
                LockSupport.parkNanos(dueNs - System.nanoTime());
                final long fromNs = System.nanoTime();
                put(keyspace, ThreadLocalRandom.current().nextInt(keys));
                puts++;
                final long nowNs = System.nanoTime();
                longestNs = Math.max(longestNs, nowNs - fromNs);
                latestNs = Math.max(latestNs, nowNs - dueNs);
            }
            return format("%,d puts, the longest %.1f ms, the latest %.1f ms after its " +
                "time; longest pause of the JVM and the machine %.1f ms", puts, longestNs / 1e6,
                latestNs / 1e6, pauses.longestNs() / 1e6);
        }
    }

    /** Writes the snapshot as a member does. */
    private static SnapshotInfo write(final KeyspaceView view, final SnapshotStore snapshots)
    {
        try (view; SnapshotWriter writer = snapshots.create(new SnapshotHead(1, 1, 1, 0, 1)))
        {
            writer.bytesPerSecond(SnapshotWriter.BACKGROUND_BYTES_PER_SECOND);
            view.writeTo(writer.section(SECTION));
            return writer.finish();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("the snapshot cannot be written", ex);
        }
    }

    private void put(final Keyspace keyspace, final int number)
    {
        keyspace.put(key(number), new byte[payload], 0);
        keyspace.commit();
    }

    private static byte[] key(final int number)
    {
        return String.format("key/%08d", number).getBytes(StandardCharsets.US_ASCII);
    }

    private static long usedBytes()
    {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}

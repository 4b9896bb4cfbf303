// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.machines.DirectLog;
import io.synod.store.Store;
import io.synod.store.StoreMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * What an entry costs in the large map and in the store: a million of them in the long form, with
 * {@code -Dsynod.long=true}. Times are those of one processor, and of the machine alone, without a log. The memory
 * outside of the heap is right only if the heap is there from the beginning: {@code -Dsynod.testHeap="-Xms2g -Xmx2g
 * -XX:+AlwaysPreTouch"}.
 */
@Tag("long-rest")
class MapFiguresTest
{
    private static final int ENTRIES = Boolean.getBoolean("synod.long") ? 1_000_000 : 300;
    /** With the key, 100 bytes. */
    private static final byte[] VALUE = new byte[84];
    private static final Path STATUS = Path.of("/proc/self/status");

    private static String key(final int number)
    {
        return String.format("customer%08d", number);
    }

    /** Bytes in the heap that are in use. */
    private static long heap()
    {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Bytes of memory that this process has; 0 where the system does not say it. */
    private static long resident() throws IOException
    {
        return !Files.exists(STATUS) ? 0 : Files.readAllLines(STATUS).stream().filter(line -> line.startsWith("VmRSS"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10).findFirst().orElse(0);
    }

    /** Processor time of this thread, which others on the machine do not change much. */
    private static long processorNs()
    {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /** Puts all entries, and returns how many are put in a second. */
    private static long fill(final BiFunction<String, byte[], CompletableFuture<?>> put)
        throws InterruptedException, ExecutionException
    {
        final long startNs = processorNs();
        for (int i = 0; i < ENTRIES; i++)
        {
            put.apply(key(i), VALUE).get();
        }
        return ENTRIES * 1_000_000_000L / Math.max(1, processorNs() - startNs);
    }

    private static void measure(
        final String name,
        final ReplicatedStateMachine machine,
        final BiFunction<String, byte[], CompletableFuture<?>> put) throws Exception
    {
        final long heap = heap();
        final long resident = resident();
        final long first = fill(put);
        System.out.printf("%s: %,d entries of 100 bytes, each with %d bytes of heap and %d others%n",
            name, ENTRIES, (heap() - heap) / ENTRIES, (resident() - resident) / ENTRIES);
        System.out.printf("%s: %,d puts a second, and %,d of keys that are there%n", name, first, fill(put));
        final long startNs = processorNs();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            snapshot.writeTo(OutputStream.nullOutputStream());
        }
        System.out.printf("%s: a snapshot takes %d ms%n", name, (processorNs() - startNs) / 1_000_000);
    }

    @Test
    void anEntryOfTheMapIsOffTheHeap() throws Exception
    {
        try (MapMachine machine = new MapMachine())
        {
            final LargeMap map = LargeMap.on(new DirectLog(machine));
            measure("map", machine, (key, value) -> map.put(key.getBytes(StandardCharsets.UTF_8), value));
            assertEquals(ENTRIES, map.size().get());
        }
    }

    @Test
    void anEntryOfTheStoreHasAnOrder() throws Exception
    {
        final StoreMachine machine = new StoreMachine();
        try (Store store = Store.on(new DirectLog(machine)))
        {
            measure("store", machine, store::put);
            assertEquals(ENTRIES, store.status().get().keys());
        }
    }
}

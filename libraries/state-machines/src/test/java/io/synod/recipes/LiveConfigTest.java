// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import io.synod.store.Change;
import io.synod.store.KeyRange;
import io.synod.store.Store;

import static io.synod.recipes.TestCluster.bytes;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Copies of keys that follow the store, and texts that outlive it. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
@Tag("slow")
class LiveConfigTest
{
    @TempDir
    private static Path directory;

    @Test
    void keysAreReadAgainWhenTheirChangesAreForgotten() throws Exception
    {
        final UnsureLog log = new UnsureLog(TestCluster.node());
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        try (Store store = Store.on(log); Store other = Store.on(TestCluster.node()))
        {
            resultOf(other.put("gap/stays", bytes("1")));
            resultOf(other.put("gap/goes", bytes("1")));
            try (LiveKeys live = LiveKeys.of(store, KeyRange.prefix("gap/"),
                changes -> changes.stream().map(LiveConfigTest::text).sorted().forEach(told::add)))
            {
                assertEquals("gap/goes null 1", told.poll(20, TimeUnit.SECONDS));
                assertEquals("gap/stays null 1", told.poll(20, TimeUnit.SECONDS));
                resultOf(live.started());
                log.holdBack(kind -> kind == UnsureLog.CHANGES);
                resultOf(log.heldOne());
                resultOf(other.put("gap/stays", bytes("2")));
                resultOf(other.delete("gap/goes"));
                resultOf(other.put("gap/comes", bytes("1")));
                // More than is kept behind a compaction.
                for (int i = 0; i < 5; i++)
                {
                    resultOf(other.put("long", new byte[Store.MAX_VALUE_LENGTH]));
                }
                resultOf(other.compact(resultOf(other.put("gap/stays", bytes("3")))));
                log.release();
                assertEquals("gap/comes null 1", told.poll(20, TimeUnit.SECONDS));
                assertEquals("gap/goes 1 null", told.poll(20, TimeUnit.SECONDS));
                assertEquals("gap/stays 1 3", told.poll(20, TimeUnit.SECONDS));
                resultOf(other.put("gap/comes", bytes("2")));
                assertEquals("gap/comes 1 2", told.poll(20, TimeUnit.SECONDS));
                assertEquals("2", live.all().get("gap/comes").text());
            }
        }
    }

    private static String text(final Change change)
    {
        return change.key() + " " + change.before().map(key -> key.text()).orElse(null) + " " +
            change.now().map(key -> key.text()).orElse(null);
    }

    @Test
    void textsOutliveTheClusterInAFile() throws Exception
    {
        final Path file = directory.resolve("copy.properties");
        final BlockingQueue<Map<String, String>> told = new LinkedBlockingQueue<>();
        final String hard = " = Grüße:\n#\\ Ω! \t";
        try (Store store = Store.on(TestCluster.node()); LiveConfig config = LiveConfig.of(store, "hard", file))
        {
            assertTrue(config.awaitConnected(Duration.ofSeconds(20)));
            config.listen(told::add);
            assertEquals(Map.of(), told.poll(20, TimeUnit.SECONDS));
            config.set("limit", "100");
            assertEquals(Map.of("limit", "100"), told.poll(20, TimeUnit.SECONDS));
            config.set(hard, hard);
            assertEquals(Map.of("limit", "100", hard, hard), told.poll(20, TimeUnit.SECONDS));
            config.set("gone", "soon");
            assertEquals(3, told.poll(20, TimeUnit.SECONDS).size());
            config.remove("gone");
            assertEquals(2, told.poll(20, TimeUnit.SECONDS).size());
            assertTrue(config.isConnected());
        }
        assertTrue(Files.readString(file).contains("\nlimit = 100\n"), "people can read it");
        if (!OS.WINDOWS.isCurrentOs())
        {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        }
        final UnsureLog log = new UnsureLog(TestCluster.node());
        log.holdBack(kind -> true);
        try (Store store = Store.on(log); LiveConfig config = LiveConfig.of(store, "hard", file))
        {
            assertEquals(Map.of("limit", "100", hard, hard), config.all());
            assertFalse(config.isConnected());
            assertFalse(config.awaitConnected(Duration.ofMillis(10)));
            log.release();
            assertTrue(config.awaitConnected(Duration.ofSeconds(20)));
            assertTrue(config.isConnected());
        }
    }

    @Test
    void textsGrowOldWithoutTheCluster() throws Exception
    {
        final UnsureLog log = new UnsureLog(TestCluster.node());
        final AtomicLong nowNs = new AtomicLong();
        final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        try (Store store = Store.on(log, executor, nowNs::get); LiveConfig config = LiveConfig.of(store, "old"))
        {
            resultOf(config.connected());
            assertTrue(config.get("limit").isEmpty());
            log.holdBack(kind -> true);
            nowNs.addAndGet(Duration.ofHours(1).toNanos());
            assertEquals(Duration.ofHours(1), config.age());
            assertFalse(config.isConnected());
            log.release();
        }
        finally
        {
            executor.shutdown();
        }
    }

    @Test
    void aProgramSeesWhatItHasSetItself() throws Exception
    {
        final UnsureLog log = new UnsureLog(TestCluster.node());
        try (Store store = Store.on(log); LiveConfig config = LiveConfig.of(store, "own");
            Store other = Store.on(TestCluster.node()); LiveConfig others = LiveConfig.of(other, "own"))
        {
            resultOf(config.connected());
            resultOf(others.connected());
            log.holdBack(kind -> kind == UnsureLog.CHANGES);
            resultOf(log.heldOne());
            config.set("limit", "1");
            config.set("gone", "soon");
            config.remove("gone");
            assertEquals(Map.of("limit", "1"), config.all());
            others.set("limit", "2");
            final CompletableFuture<Void> told = new CompletableFuture<>();
            config.listen(texts ->
            {
                if ("2".equals(texts.get("limit")))
                {
                    told.complete(null);
                }
            });
            assertEquals("1", config.get("limit").orElseThrow());
            log.release();
            resultOf(told);
            assertEquals("2", config.get("limit").orElseThrow());
        }
    }

    @Test
    void nothingIsMadeUpWhenNothingIsKnown() throws Exception
    {
        final UnsureLog log = new UnsureLog(TestCluster.node());
        log.holdBack(kind -> true);
        final Path damaged = Files.writeString(directory.resolve("damaged.properties"), "a = \\u12");
        try (Store store = Store.on(log); LiveConfig config = LiveConfig.of(store, "new", damaged))
        {
            assertThrows(IllegalStateException.class, () -> config.get("limit"));
            log.release();
            resultOf(config.connected());
            assertTrue(config.get("limit").isEmpty());
            assertThrows(IllegalArgumentException.class,
                () -> LiveConfig.of(store, "new", directory.resolve("missing").resolve("file")));
        }
    }
}

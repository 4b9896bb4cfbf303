// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.etcd.command.EtcdCommand;
import io.synod.etcd.snapshot.EtcdSnapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** An etcd restores what this gateway saves, and then answers as the gateway does. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("once")
@Tag("slow")
class SnapshotTest
{
    private static final String ALL = "KV/Range key: \"\\000\" range_end: \"\\000\"";

    @TempDir
    private Path directory;

    private String run(final String... command) throws Exception
    {
        final ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("ETCDCTL_API", "3");
        final Path out = Files.createTempFile(directory, "out", "");
        final Process process = builder.redirectErrorStream(true).redirectOutput(out.toFile()).start();
        assertTrue(process.waitFor(30, TimeUnit.SECONDS), "it ends: " + List.of(command));
        assertEquals(0, process.exitValue(), () -> "exit code: " + read(out));
        return read(out);
    }

    private static String read(final Path out)
    {
        try
        {
            return Files.readString(out);
        }
        catch (final IOException ex)
        {
            return ex.toString();
        }
    }

    /**
     * History with leases, deletions, transactions, a compaction and a value that a watch cannot tell with its old one.
     */
    private static void fill(final Caller synod) throws Exception
    {
        synod.call("Lease/LeaseGrant TTL: 500 ID: 501");
        synod.call("Lease/LeaseGrant TTL: 600 ID: 502");
        synod.call("Lease/LeaseGrant TTL: 700 ID: 503");
        for (int i = 0; i < 400; i++)
        {
            synod.call("KV/Put key: \"k" + i % 150 + "\" value: \"" + i + "\" lease: " + (i % 3 == 0 ? 501 : 0));
        }
        synod.call("KV/Txn success { request_put { key: \"k1\" value: \"t\" } } " +
            "success { request_put { key: \"k2\" value: \"t\" } }");
        synod.call("KV/Compact revision: 300");
        synod.call("KV/DeleteRange key: \"k3\" range_end: \"k4\"");
        synod.call("KV/Put key: \"k3\" value: \"again\" lease: 502");
        synod.call("Lease/LeaseRevoke ID: 503");
        for (final String letter : List.of("a", "b"))
        {
            synod.call("KV/Put key: \"long\" value: \"" + letter.repeat(700_000) + "\"");
        }
    }

    @Test
    void anEtcdRestoresWhatWasSavedWhileOthersWrite() throws Exception
    {
        assumeTrue(EtcdProcess.isInstalled("etcd") && EtcdProcess.isInstalled("etcdctl"),
            "needs etcd and etcdctl (Debian: etcd-server, etcd-client)");
        final Path saved = directory.resolve("saved");
        try (SynodServer synod = SynodServer.start(directory); Caller caller = new Caller(synod.port()))
        {
            fill(caller);
            final AtomicBoolean isSaved = new AtomicBoolean();
            final CompletableFuture<Void> written = new CompletableFuture<>();
            final CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> write(synod, written, isSaved));
            CompletableFuture.anyOf(written, writing).join();
            run("etcdctl", "--endpoints", "127.0.0.1:" + synod.port(), "--dial-timeout=20s",
                "snapshot", "save", saved.toString());
            isSaved.set(true);
            writing.join();
            final long revision = EtcdSnapshot.read(saved).revision();
            assertTrue(run("etcdctl", "snapshot", "status", saved.toString(), "-w", "json")
                .contains("\"revision\":" + revision + ","), "the status has the newest revision");
            run("etcdctl", "snapshot", "restore", saved.toString(), "--data-dir",
                directory.resolve("etcd").toString(), "--name", "compared", "--initial-cluster",
                "compared=http://127.0.0.1:1", "--initial-advertise-peer-urls", "http://127.0.0.1:1");
            try (EtcdProcess etcd = EtcdProcess.start(directory); Caller restored = new Caller(etcd.port()))
            {
                compare(restored, caller, revision);
            }
        }
    }

    private static void write(
        final SynodServer synod, final CompletableFuture<Void> written, final AtomicBoolean isSaved)
    {
        try (Caller caller = new Caller(synod.port()))
        {
            for (int count = 0; !isSaved.get(); count++)
            {
                caller.call("KV/Put key: \"k" + count % 200 + "\" value: \"during " + count + "\"");
                caller.call("KV/DeleteRange key: \"k" + count * 7 % 200 + "\"");
                written.complete(null);
            }
        }
        catch (final Exception ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private static void compare(final Caller restored, final Caller synod, final long revision) throws Exception
    {
        final String header = "header \\{ revision: [0-9]+ \\}";
        assertTrue(restored.call(ALL).startsWith("header { revision: " + revision + " }"), "newest revision");
        for (final long at : new long[]{299, 300, 301, 400, 402, 403, 404, 405, 406, (400 + revision) / 2, revision})
        {
            assertEquals(synod.call(ALL + " revision: " + at).replaceFirst(header, ""),
                restored.call(ALL + " revision: " + at).replaceFirst(header, ""), "keys at revision " + at);
        }
        // That it is created, and all events of what was there before the others wrote.
        final String watch = "Watch 116: create_request " +
            "{ key: \"k\" range_end: \"l\" start_revision: 301 prev_kv: true }";
        assertEquals(synod.call(watch).replaceAll(header, ""), restored.call(watch).replaceAll(header, ""));
        for (int lease = 501; lease <= 503; lease++)
        {
            final String status = "Lease/LeaseTimeToLive ID: " + lease;
            assertEquals(synod.call(status).replaceAll(header + "| TTL: [0-9]+", ""),
                restored.call(status).replaceAll(header + "| TTL: [0-9]+", ""));
        }
    }

    @Test
    void theCommandWritesTheSame() throws Exception
    {
        final Path saved = directory.resolve("exported");
        try (SynodServer synod = SynodServer.start(directory); Caller caller = new Caller(synod.port()))
        {
            caller.call("Lease/LeaseGrant TTL: 500 ID: 501");
            caller.call("KV/Put key: \"a\" value: \"1\" lease: 501");
            caller.call("KV/Put key: \"b\" value: \"2\"");
            assertEquals(0, EtcdCommand.execute("etcd", "export", saved.toString(), "--endpoint",
                "127.0.0.1:" + synod.port()));
            final EtcdSnapshot snapshot = EtcdSnapshot.read(saved);
            assertTrue(caller.call(ALL + " count_only: true").endsWith(" count: " + snapshot.keys().size()), "keys");
            assertEquals(Map.of(501L, 500L), snapshot.leases());
            assertEquals(2, EtcdCommand.execute("export", directory.toString(), "--endpoint",
                "127.0.0.1:" + synod.port()), "a directory cannot be replaced");
            assertEquals(1, EtcdCommand.execute("import", directory.resolve("none").toString(), "--endpoint",
                "127.0.0.1:" + synod.port()), "there is no such snapshot");
            assertEquals(3, EtcdCommand.execute("export", saved.toString(), "--endpoint", "127.0.0.1:1"), "nobody");
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodClient;
import io.synod.processes.FreePorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Members are restarted as Kubernetes does it, the last one first: SIGTERM, a new start, and the next one as soon as
 * {@code /readyz} says so. Only with {@code -Dsynod.long=true}.
 */
@Tag("long-tools")
@Tag("once")
@Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class RollingRestartTest
{
    private static final int MEMBERS = 3;
    private static final int ROUNDS = 10;

    /** Two elections, on a machine that has other work. */
    private static final long MAX_GAP_NS = TimeUnit.SECONDS.toNanos(5);

    @TempDir
    private Path directory;

    private final String addresses = FreePorts.members(MEMBERS);
    private final List<Integer> pages = FreePorts.find(2 * MEMBERS).subList(MEMBERS, 2 * MEMBERS);
    private final Process[] members = new Process[MEMBERS];
    private final HttpClient http = HttpClient.newHttpClient();
    private Processes processes;

    private volatile boolean isEnough;
    private long longestGapNs;

    @BeforeEach
    void begin()
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "three members: only with -Dsynod.long=true");
        processes = new Processes(directory);
    }

    @AfterEach
    void end()
    {
        isEnough = true;
        if (processes != null)
        {
            processes.close();
        }
    }

    private void start(final int id)
    {
        members[id] = processes.start("member" + id, null, "node", "--id", Integer.toString(id), "--members", addresses,
            "--dir", directory.resolve(Integer.toString(id)).toString(), "--http", "127.0.0.1:" + pages.get(id),
            "--set", "segmentLength=4m");
    }

    private boolean isReady(final int id)
    {
        try
        {
            final URI probe = URI.create("http://127.0.0.1:" + pages.get(id) + "/readyz");
            return http.send(HttpRequest.newBuilder(probe).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode() == 200;
        }
        catch (final IOException notYet)
        {
            return false;
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    /** Appends numbers from 1 on, each when the one before is acknowledged. Returns how many. */
    private long append()
    {
        try (SynodClient client = SynodClient.builder(addresses).connect())
        {
            long count = 0;
            long lastNs = System.nanoTime();
            while (!isEnough)
            {
                final byte[] command = Long.toString(count + 1).getBytes(StandardCharsets.US_ASCII);
                assertEquals(count + 1, client.append(command).get(1, TimeUnit.MINUTES));
                final long nowNs = System.nanoTime();
                longestGapNs = count == 0 ? 0 : Math.max(longestGapNs, nowNs - lastNs);
                lastNs = nowNs;
                count++;
            }
            return count;
        }
        catch (final InterruptedException | ExecutionException | TimeoutException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Test
    void aClientLosesNothingAndHardlyWaits() throws InterruptedException
    {
        for (int id = 0; id < MEMBERS; id++)
        {
            start(id);
        }
        for (int id = 0; id < MEMBERS; id++)
        {
            final int member = id;
            Processes.await("member " + id + " is not ready", () -> isReady(member));
        }
        final long startNs = System.nanoTime();
        final CompletableFuture<Long> appending = CompletableFuture.supplyAsync(this::append);
        for (int round = 0; round < ROUNDS; round++)
        {
            for (int id = MEMBERS - 1; id >= 0; id--)
            {
                final int member = id;
                members[id].destroy();
                assertEquals(0, processes.awaitExit(members[id], "member" + id));
                start(id);
                Processes.await("member " + id + " is not ready again", () -> isReady(member) || appending.isDone());
            }
        }
        isEnough = true;
        final long count = appending.join();
        System.out.printf("%d restarts in %.1f s, %d commands, longest gap %d ms%n", ROUNDS * MEMBERS,
            (System.nanoTime() - startNs) / 1e9, count, TimeUnit.NANOSECONDS.toMillis(longestGapNs));
        assertTrue(longestGapNs < MAX_GAP_NS, "a command has waited for " + longestGapNs + " ns");
        final Processes.Run tail = Processes.synod("tail", "--members", addresses);
        assertEquals(LongStream.rangeClosed(1, count).boxed().toList(),
            tail.out().lines().map(line -> Long.valueOf(line.substring(line.lastIndexOf(' ') + 1))).toList());
    }
}

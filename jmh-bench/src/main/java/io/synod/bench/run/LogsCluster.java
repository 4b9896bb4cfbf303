// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.bench.load.Load;
import io.synod.bench.load.RunSpec;
import io.synod.bench.synod.SynodContender;
import io.synod.bench.system.ClusterSetup;
import io.synod.node.SynodClient;

/** Member processes with named logs, and a client in this process. */
final class LogsCluster implements AutoCloseable
{
    private static final long LIMIT_S = 600;
    /** Requests for different logs that are in flight at once while logs are created. */
    private static final int CREATIONS = 64;

    private final ClusterSetup setup;
    private final Processes processes;
    private SynodClient client;

    LogsCluster(
        final int members, final Path directory, final Map<String, String> settings, final List<String> jvmOptions)
    {
        final Map<String, String> options = new LinkedHashMap<>(Profile.DEFAULT.settings());
        options.put("namedLogs", "true");
        options.put(SynodContender.HTTP, "true");
        options.putAll(settings);
        RunDirectory.create(directory);
        setup = new ClusterSetup(members, FreePorts.find(members * ClusterSetup.PORTS), directory, true,
            Profile.ETHERNET_MTU_LENGTH, ClusterSetup.FailOver.DEFAULT, options);
        processes = new Processes(new RunSpec("synod", Load.closed(CompareCommand.SHORT, 0, 1), setup),
            new SynodContender(), Stream.concat(jvmOptions.stream(), Stream.of("-XX:+PerfDisableSharedMem")).toList(),
            System.getProperty("java.class.path"));
    }

    void start()
    {
        processes.startMembers();
        processes.awaitLeader();
    }

    Processes processes()
    {
        return processes;
    }

    int size()
    {
        return setup.members();
    }

    Path directoryOf(final int memberId)
    {
        return setup.directoryOf(memberId);
    }

    /** Waits until a member that runs reports that all its replicas have caught up. */
    void awaitReady(final int memberId) throws IOException
    {
        final URL probe = URI.create("http://127.0.0.1:" + (setup.port(memberId) + 1) + "/readyz").toURL();
        final long startNs = System.nanoTime();
        while (((HttpURLConnection)probe.openConnection()).getResponseCode() != HttpURLConnection.HTTP_OK)
        {
            if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(LIMIT_S))
            {
                throw new RunFailure("member " + memberId + " is not ready after " + LIMIT_S + " s");
            }
            processes.members().get(memberId).letRun(Duration.ofMillis(100));
        }
    }

    SynodClient client()
    {
        if (client == null)
        {
            client = SynodContender.newClient(setup);
        }
        return client;
    }

    void closeClient()
    {
        CloseHelper.close(client);
        client = null;
    }

    /** Creates logs, appends a command to each, and returns their names. */
    List<String> create(final String prefix, final int count, final LogOptions options) throws InterruptedException
    {
        final List<String> names = IntStream.range(0, count).mapToObj(index -> prefix + index).toList();
        final List<CompletableFuture<?>> created = new ArrayList<>();
        for (final String name : names)
        {
            if (created.size() >= CREATIONS)
            {
                await(created.get(created.size() - CREATIONS));
            }
            created.add(client().logs().create(name, options).thenCompose(info -> append(name)));
        }
        await(CompletableFuture.allOf(created.toArray(CompletableFuture[]::new)));
        return names;
    }

    /** Completes when each log has committed a command. */
    CompletableFuture<Void> appendToAll(final List<String> names)
    {
        return CompletableFuture.allOf(names.stream().map(this::append).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Long> append(final String name)
    {
        return client.logs().logAsync(name).thenCompose(log -> log.appendAsync(new byte[CompareCommand.SHORT]))
            .exceptionallyCompose(ex -> isTransient(ex) ?
                CompletableFuture.supplyAsync(() -> name, CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS))
                    .thenCompose(this::append) :
                CompletableFuture.failedFuture(ex));
    }

    private static boolean isTransient(final Throwable thrown)
    {
        return SynodException.failureOf(thrown).filter(failure -> failure.reason().isTransient()).isPresent();
    }

    LogsLoad load(final List<String> names, final int windowEach)
    {
        return new LogsLoad(names.stream().map(client()::log).toList(), windowEach);
    }

    /** The number of these logs that each member leads. */
    int[] leaders(final List<String> names)
    {
        final int[] leaders = new int[size()];
        for (int from = 0; from < names.size(); from += CREATIONS)
        {
            try (LogsLoad load = load(names.subList(from, Math.min(names.size(), from + CREATIONS)), 0))
            {
                load.leaders().forEach(leader -> leaders[leader]++);
            }
        }
        return leaders;
    }

    static <T> T await(final CompletableFuture<T> future) throws InterruptedException
    {
        try
        {
            return future.get(LIMIT_S, TimeUnit.SECONDS);
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            throw new RunFailure("a request has failed: " + ex);
        }
    }

    static String format(final String pattern, final Object... values)
    {
        return String.format(Locale.ROOT, pattern, values);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(client, processes);
    }
}

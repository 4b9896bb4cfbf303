// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import jakarta.transaction.RollbackException;

import io.synod.SynodException;
import io.synod.failure.SynodFailure;
import io.synod.node.ClientBuilder;
import io.synod.node.SynodClient;
import io.synod.soak.ledger.Guarantee;
import io.synod.soak.ledger.RecoveryReport;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A client process of the soak test, which runs either all workloads or the {@link OldReaders}. It takes the orders
 * {@code create}, {@code correct FILE}, {@code start}, {@code audit}, {@code replace [TOPIC]} and {@code resume TASK}
 * from its standard input, answers each with {@link Event#DONE}, and exits when the input ends.
 */
public final class Application
{
    private static final long TIMEOUT_SECONDS = 20;

    private final List<Workload> workloads = isSet("old") ? OldReaders.all() : Workload.all();
    private final Map<Grant, SynodClient> clients = new ConcurrentHashMap<>();
    private final Map<String, Task> tasks = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();
    /** The workload that is starting its tasks. */
    private Workload starting;

    private Application()
    {
    }

    /** The settings are system properties; see {@link #setting}. */
    public static void main(final String[] args) throws IOException
    {
        System.setOut(System.err);
        final Application application = new Application();
        final BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String order = orders.readLine(); order != null; order = orders.readLine())
        {
            try
            {
                application.execute(order.split(" "));
                Event.DONE.report("");
            }
            catch (final Exception ex)
            {
                log(order + " has failed", ex);
                if (!Task.isTransient(ex))
                {
                    Event.VIOLATION.report(order + " has met a permanent error", Task.describe(ex));
                }
                Event.DONE.report(order + " has failed: " + Task.describe(ex));
            }
        }
        System.exit(0);
    }

    private void execute(final String[] order) throws Exception
    {
        switch (order[0])
        {
            case "create" -> create();
            case "audit" -> audit();
            case "correct" -> correct(new RecoveryReport(Files.readString(Path.of(order[1]))));
            case "replace" -> workloads.forEach(each -> each.replaceKafkaClients(order.length > 1 ? order[1] : ""));
            case "resume" -> tasks.get(order[1]).resume();
            case "start" ->
            {
                for (final Workload workload : workloads)
                {
                    starting = workload;
                    workload.start(this);
                }
            }
            default -> throw new IllegalArgumentException("unknown order");
        }
    }

    private void create() throws Exception
    {
        try (SynodClient creator = connect(Grant.CREATOR, setting("members")))
        {
            Parallel.forEach(workloads, workload -> workload.create(this, creator.logs()));
        }
    }

    private void correct(final RecoveryReport report) throws Exception
    {
        try (SynodClient auditor = connect(Grant.AUDITOR, setting("members")))
        {
            for (final Workload workload : workloads)
            {
                workload.correct(auditor, report);
            }
        }
    }

    private void audit() throws Exception
    {
        try (SynodClient auditor = connect(Grant.AUDITOR, Files.readString(Path.of("members"))))
        {
            Parallel.forEach(workloads, workload ->
            {
                final long startNs = System.nanoTime();
                workload.audit(this, auditor).forEach(
                    (name, ids) -> Event.FOUND.report(name, startNs, System.nanoTime(), String.join(",", ids)));
            });
        }
    }

    /** Returns one of the settings that the rig has passed to this process. */
    static String setting(final String name)
    {
        return Objects.requireNonNull(System.getProperty("soak." + name), name);
    }

    private static boolean isSet(final String name)
    {
        return Boolean.parseBoolean(setting(name));
    }

    /** Whether this process has the jars of the last release, and so lacks newer API. */
    static boolean hasLastRelease()
    {
        return isSet("lastRelease");
    }

    /** Whether members and clients have their default timeouts and limits. */
    static boolean hasDefaults()
    {
        return isSet("defaults");
    }

    static boolean hasLoad()
    {
        return isSet("load");
    }

    static boolean hasTransactions()
    {
        return isSet("transactions");
    }

    static <T> T await(final Future<T> future) throws InterruptedException, ExecutionException, TimeoutException
    {
        return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Calls {@code poll} until an audit's reader is complete. Throws if the polls return no records for too long. */
    static void pollUntil(final Callable<Boolean> isComplete, final Callable<Integer> poll) throws Exception
    {
        long progressNs = System.nanoTime();
        while (!isComplete.call())
        {
            if (poll.call() > 0)
            {
                progressNs = System.nanoTime();
            }
            else if (System.nanoTime() - progressNs > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS))
            {
                throw new TimeoutException("a reader does not reach the end of its log");
            }
        }
    }

    static void log(final String what, final Throwable thrown)
    {
        System.err.println(Instant.now() + " " + what + ": " + Task.describe(thrown) + ", at " +
            Stream.of(thrown.getStackTrace()).limit(8).toList());
    }

    private static SynodClient connect(final Grant grant, final String members)
    {
        final ClientBuilder builder = SynodClient.builder(members).keys(Path.of(grant.file()));
        // Retry less often than by default, or the many clients would starve the members of CPU on a slow machine.
        return hasDefaults() ? builder.connect() : builder.option("times.connectInterval", "500ms")
            .option("times.keepAliveInterval", "1s").option("times.retryInterval", "2s")
            .option("times.memberTimeout", "5s").connect();
    }

    /** The client with these credentials. It stays open as long as the process runs. */
    SynodClient client(final Grant grant)
    {
        return clients.computeIfAbsent(grant, absent -> connect(grant, setting("members")));
    }

    /** An id that no other record of the run has. */
    String newId()
    {
        return setting("instance") + "-" + lastId.incrementAndGet();
    }

    /** Starts a task on a dedicated thread. */
    void run(final String name, final Task.Body body)
    {
        final Task task = new Task(name, starting.logs(), body);
        tasks.put(name, task);
        new Thread(task, name).start();
    }

    Task task(final String name)
    {
        return tasks.get(name);
    }

    /** Starts a task that must receive every record of a stream at least once. */
    void consume(final String consumer, final String stream, final Task.Body body)
    {
        Event.EXPECT.report(consumer, stream, Guarantee.AT_LEAST_ONCE);
        run(consumer, body);
    }

    /**
     * Sends one record after a pause, and reports the outcome. Throws only if the failure is permanent, so that a
     * writer keeps its handles across transient failures.
     */
    static void write(final String stream, final String id, final String log, final Task.Body send) throws Exception
    {
        Thread.sleep(stream.equals(Orders.TOPIC) ? 250 : 700);
        Event.SENT.report(stream, id, log);
        try
        {
            send.run();
            Event.ACKNOWLEDGED.report(stream, id);
        }
        catch (final Exception ex)
        {
            if (ex instanceof RollbackException ||
                SynodException.failureOf(ex).filter(SynodFailure::isRetrySafe).isPresent())
            {
                Event.REFUSED.report(stream, id);
            }
            Task.retryAfter(stream, ex);
        }
    }
}

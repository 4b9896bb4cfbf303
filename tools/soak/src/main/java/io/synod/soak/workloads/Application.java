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
import io.synod.node.SynodClient;
import io.synod.soak.ledger.Guarantee;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The soak test's client process, which runs all workloads. It takes the orders {@code create}, {@code start}, {@code
 * audit}, {@code cut}, {@code dropped} and {@code resume TASK} from its standard input, answers each with {@link
 * Event#DONE}, and exits when the input ends.
 */
public final class Application
{
    private static final long TIMEOUT_SECONDS = 20;

    private final List<Workload> workloads = Workload.all();
    private final Map<Grant, SynodClient> clients = new ConcurrentHashMap<>();
    private final Map<String, Task> tasks = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();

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
            case "cut" -> workloads.forEach(Workload::beforeCut);
            case "dropped" -> workloads.forEach(Workload::onDropped);
            case "resume" -> tasks.get(order[1]).resume();
            case "start" ->
            {
                for (final Workload workload : workloads)
                {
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
            for (final Workload workload : workloads)
            {
                workload.create(this, creator.logs());
            }
        }
    }

    private void audit() throws Exception
    {
        try (SynodClient auditor = connect(Grant.AUDITOR, Files.readString(Path.of("members"))))
        {
            for (final Workload workload : workloads)
            {
                final long startNs = System.nanoTime();
                workload.audit(this, auditor)
                    .forEach((name, ids) -> Event.FOUND.report(name, startNs, String.join(",", ids)));
            }
        }
    }

    /** Returns one of the settings instance, members, etcd, zookeeper, kafka, postgres, mariadb and released. */
    static String setting(final String name)
    {
        return Objects.requireNonNull(System.getProperty("soak." + name), name);
    }

    /** Whether this process runs with the jars of the last release, and so must not call any newer API. */
    static boolean isReleased()
    {
        return Boolean.parseBoolean(setting("released"));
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
        // Retry less often than by default, or the many clients would starve the members of CPU on a slow machine.
        return SynodClient.builder(members).keys(Path.of(grant.file())).option("times.connectInterval", "500ms")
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
        final Task task = new Task(name, body);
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
            if (!Task.isTransient(ex))
            {
                throw ex;
            }
            log(stream + " has not written " + id, ex);
        }
    }
}

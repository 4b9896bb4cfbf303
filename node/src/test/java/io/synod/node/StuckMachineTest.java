// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.spi.MetricsPage;
import io.synod.support.Daemon;
import io.synod.transport.client.LogNote;

import static io.synod.node.ManualPlacement.resultOf;
import static io.synod.node.TestCluster.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** State machines of named logs that do not return. Each log is named after the callback in which it blocks. */
@Tag("slow")
@Tag("once")
final class StuckMachineTest implements MachineKind
{
    private static final Duration PATIENCE = Duration.ofNanos(TestCluster.DEADLINE_NS);
    private static final byte[] SEVEN = {7};
    private static final Set<String> STUCK = Set.of("command", "short", "query", "timer", "snapshot", "write", "slow");

    private final String members = TestCluster.membersOn(TestCluster.freePorts(1));
    private final CompletableFuture<Void> endOfTest = new CompletableFuture<>();
    private final CompletableFuture<Void> endOfSlowCall = new CompletableFuture<>();
    private final Set<String> blocked = ConcurrentHashMap.newKeySet();
    /** What a state machine has read from its command after it had blocked. */
    private final Map<String, Byte> readLate = new ConcurrentHashMap<>();
    private final Map<String, MachineContext> contexts = new ConcurrentHashMap<>();
    private SynodNode node;
    @TempDir
    private Path directory;

    @AfterEach
    void stop()
    {
        endOfTest.complete(null);
        endOfSlowCall.complete(null);
        CloseHelper.close(node);
    }

    private void start()
    {
        node = SynodNode.builder(0, members, directory).option("durability", "WRITTEN").option("segmentLength", "4m")
            .namedLogs().machineKind(this).start();
    }

    private int create(final String name) throws Exception
    {
        return resultOf(node.logs().create(name, LogOptions.defaults().withMachine(name()))).id();
    }

    /** On another thread, because the call waits until the snapshot is written, or the node closes. */
    private Future<?> snapshot(final String name)
    {
        final FutureTask<?> order =
            new FutureTask<>(() -> node.admin(name).takeSnapshot(0, PATIENCE));
        new Daemon("snapshot-order").newThread(order).start();
        return order;
    }

    private Set<String> stuckLogs()
    {
        try
        {
            return node.admin().status(PATIENCE).get(0).status().namedLogs.notes().stream()
                .filter(note -> note.kind() == LogNote.Kind.STUCK && note.text().contains("StuckMachineTest"))
                .map(LogNote::log).collect(Collectors.toSet());
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private void assertOtherLogsWork(final String name) throws Exception
    {
        create(name);
        assertArrayEquals(SEVEN, resultOf(node.log(name).submitAsync(SEVEN)));
        resultOf(node.logs().drop(name));
    }

    @Test
    void theCatalogAndTheOtherLogsContinueWhateverCallbackBlocks() throws Exception
    {
        start();
        final int dropped = create("command");
        for (final String name : List.of("short", "query", "timer", "snapshot", "write", "slow", "restore"))
        {
            create(name);
            resultOf(node.log(name).appendAsync(SEVEN));
        }
        resultOf(node.log("command").appendAsync(SEVEN));
        final CompletableFuture<byte[]> query = node.log("query").queryAsync(SEVEN, Consistency.LOCAL);
        snapshot("restore").get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        final List<Future<?>> waiting = List.of(query, snapshot("snapshot"), snapshot("write"));
        await("all block", () -> blocked.equals(STUCK));
        assertOtherLogsWork("first");
        await("the status names them", () -> stuckLogs().equals(STUCK));
        assertFalse(waiting.stream().anyMatch(Future::isDone));

        endOfSlowCall.complete(null);
        assertArrayEquals(SEVEN, resultOf(node.log("slow").submitAsync(SEVEN)));
        resultOf(node.logs().drop("command"));
        await("its files are deleted", () -> !Files.exists(directory.resolve("logs").resolve(dropped + "")));
        await("only the others are listed", () -> stuckLogs().size() == STUCK.size() - 2);
        node.close();

        blocked.clear();
        start();
        await("they block again", () -> blocked.containsAll(List.of("short", "timer", "restore")));
        assertOtherLogsWork("second");

        // The command stays mapped, although its journal was closed and deleted.
        endOfTest.complete(null);
        await("the abandoned call returns", () -> readLate.containsKey("command"));
        assertEquals(SEVEN[0], readLate.get("command"));
        await("its thread ends", () -> metrics().contains("\nsynod_named_detached_threads 0\n"));
    }

    @Test
    void whatABackgroundTaskThrowsIsLoggedAndCounted() throws Exception
    {
        start();
        create("orders");
        final Runnable failing = () ->
        {
            throw new AssertionError("broken task");
        };
        final MachineContext context = contexts.get("orders");
        context.executor().execute(failing);
        final Future<?> submitted = context.executor().submit(failing);
        final Future<?> periodic = context.executor().scheduleWithFixedDelay(failing, 0, 1, TimeUnit.MILLISECONDS);

        await("the tasks fail", () -> submitted.isDone() && periodic.isDone());
        assertTrue(metrics().contains("\nsynod_named_errors_total 3\n"), this::metrics);
        node.close();
        assertTrue(Files.readString(directory.resolve("node.dat"), StandardCharsets.ISO_8859_1)
            .contains("log orders: a background task threw java.lang.AssertionError: broken task"));
    }

    private String metrics()
    {
        final MetricsPage page = new MetricsPage();
        node.localMember().visitMetrics(page);
        return page.toString();
    }

    @Override
    public String name()
    {
        return "blocking";
    }

    @Override
    public ReplicatedStateMachine create(final MachineContext context)
    {
        assertFalse(context.isTrial(), "a kind gets a spare instance only if it asks for one");
        contexts.put(context.logName(), context);
        return new Blocking(context.logName());
    }

    private final class Blocking implements ReplicatedStateMachine
    {
        private final String log;
        private Timers timers;

        Blocking(final String log)
        {
            this.log = log;
        }

        /** Ignores interrupts, as a loop does. */
        private void blockIn(final String... callbacks)
        {
            if (List.of(callbacks).contains(log))
            {
                blocked.add(log);
                ("slow".equals(log) ? endOfSlowCall : endOfTest).join();
            }
        }

        @Override
        public void onStart(final Timers newTimers)
        {
            timers = newTimers;
        }

        @Override
        public boolean isShort(final Command command)
        {
            return "short".equals(log);
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            blockIn("command", "short", "slow");
            readLate.put(log, command.buffer().getByte(command.offset()));
            timers.schedule(1, command.timeNs() + 1);
            reply.reply(new UnsafeBuffer(SEVEN), 0, 1);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            blockIn("query");
        }

        @Override
        public void onTimer(final long timerId, final long timeNs)
        {
            blockIn("timer");
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public Snapshot snapshot()
        {
            blockIn("snapshot");
            return out -> blockIn("write");
        }

        @Override
        public void restore(final InputStream in)
        {
            blockIn("restore");
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.Listener;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.simulator.ProgramLog;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Client code in virtual time: right programs pass, wrong ones are found, and dead ones do nothing more. */
@Tag("long-simulator")
@Tag("slow")
class ProgramTest
{
    private static final int SEEDS = LongForm.count(15, 5000);
    private static final byte[] ONE_MORE = "and one".getBytes(StandardCharsets.US_ASCII);

    /** What the programs of a run have seen together. */
    private static final class Seen
    {
        private final List<Long> numbers = new ArrayList<>();
        private int starts;
    }

    private static Simulation<Counter> simulationOf(final Supplier<Program> programs)
    {
        return Simulation.of(Counter::new).programs(3, programs);
    }

    private static String messageOf(final Simulation<?> simulation, final int seeds)
    {
        return assertThrows(AssertionError.class, () -> simulation.run(Seeds.first(seeds))).getMessage();
    }

    private static void assertHas(final String message, final String... parts)
    {
        for (final String part : parts)
        {
            assertTrue(message.contains(part), () -> "'" + part + "' is not in:\n" + message);
        }
    }

    /** Counts on, and sees each number once and more than the one before. */
    private static CompletableFuture<Long> count(final ProgramHost host, final long before, final int times)
    {
        return times == 0 ? CompletableFuture.completedFuture(before) :
            host.log().submit(ONE_MORE).handle((answer, thrown) ->
            {
                // Its session may have ended meanwhile.
                assertTrue(thrown == null || thrown instanceof UnknownOutcomeException, () -> "" + thrown);
                return thrown == null ? check(host, before, Counter.number(answer)) : before;
            }).thenCompose(number -> count(host, number, times - 1));
    }

    private static long check(final ProgramHost host, final long before, final long number)
    {
        assertTrue(number > before, () -> number + " comes behind " + before);
        final List<Long> numbers = host.shared(Seen.class, Seen::new).numbers;
        assertTrue(!numbers.contains(number), () -> number + " was given twice");
        numbers.add(number);
        return number;
    }

    @Test
    void aRightProgramPasses()
    {
        simulationOf(() -> host -> count(host, 0, 10)).run(TestSeeds.first(SEEDS));
    }

    @Test
    void programsLiveBesideOtherClients()
    {
        simulationOf(() -> host -> count(host, 0, 5)).clients(2, random -> ONE_MORE).questions(1, random -> ONE_MORE)
            .commands(30).run(Seeds.first(10));
    }

    @Test
    void theSameSeedIsTheSameRun()
    {
        final List<List<String>> traces = new ArrayList<>();
        for (int i = 0; i < 2; i++)
        {
            final List<String> lines = new ArrayList<>();
            simulationOf(() -> host ->
            {
                host.tell("draws " + host.random().nextInt(1000) + " at " + host.clock().nanoTime());
                return count(host, 0, 10);
            }).trace(lines::add).run(Seeds.first(5));
            traces.add(lines);
        }
        assertEquals(traces.get(0), traces.get(1));
        assertTrue(traces.get(0).stream().anyMatch(line -> line.contains("program 2: draws ")));
    }

    @Test
    void aWrongProgramIsFoundWithItsOwnError()
    {
        final Simulation<?> simulation = simulationOf(() -> host -> host.log().submit(ONE_MORE).thenAccept(
            answer -> assertEquals(1, Counter.number(answer), "the first number is not mine")));
        final AssertionError error = assertThrows(AssertionError.class, () -> simulation.run(Seeds.first(1)));
        assertHas(error.getMessage(), "a program has failed: AssertionFailedError at ProgramTest.java:",
            "the first number is not mine", "in program ", "of virtual time", "Minimal reproduction: 0 of ",
            "receives the result of 1", ".trace().run(Seeds.of(1))");
        assertHas(error.getCause().getMessage(), "the first number is not mine");
    }

    @Test
    void aCheckCountsThoughNobodyLooksAtItsFuture()
    {
        assertHas(messageOf(simulationOf(() -> host ->
        {
            final CompletableFuture<Void> lost = host.log().submit(ONE_MORE).thenAccept(
                answer -> assertEquals(0, answer.length, "nobody looks"));
            return count(host, 0, 3).thenApply(last -> lost.toString());
        }), 1), "nobody looks");
    }

    @Test
    void programsThatWaitForNothingAreFoundAtOnce()
    {
        assertHas(messageOf(simulationOf(() -> host -> new CompletableFuture<>()), 1),
            "a program does not finish, although all faults have stopped: it has no pending request",
            "in program 1");
    }

    @Test
    void aProgramThatNeverEndsIsFound()
    {
        assertHas(messageOf(simulationOf(() -> host ->
        {
            final ScheduledFuture<?> task = host.executor().scheduleAtFixedRate(() -> host.tell("turns"), 1, 1,
                TimeUnit.SECONDS);
            return new CompletableFuture<>().thenRun(() -> task.cancel(false));
        }), 1), "a program does not finish", "it has scheduled tasks", "program 1: turns");
    }

    @Test
    void whoeverWaitsIsToldSo()
    {
        assertHas(messageOf(simulationOf(() -> host ->
            CompletableFuture.completedFuture(host.log().submit(ONE_MORE).join())), 1),
            "IllegalStateException at ProgramTest.java", "must not wait for a future");
        assertHas(messageOf(simulationOf(() -> host ->
            CompletableFuture.completedFuture(host.executor().submit(() -> 1).get())), 1),
            "must not wait for a future");
    }

    @Test
    void aDeadProcessDoesNothingMore()
    {
        final int[] starts = {0};
        simulationOf(() -> host ->
        {
            starts[0]++;
            final Seen seen = host.shared(Seen.class, Seen::new);
            seen.starts++;
            final ScheduledFuture<?> task = host.executor().scheduleWithFixedDelay(
                () -> assertTrue(host.isAlive(), "a dead process runs tasks"), 1, 1, TimeUnit.MILLISECONDS);
            return count(host, 0, 20).whenComplete((last, thrown) ->
            {
                assertTrue(host.isAlive(), "a dead process gets answers");
                task.cancel(false);
            });
        }).run(TestSeeds.first(SEEDS));
        assertTrue(starts[0] > 3 * SEEDS, () -> "nobody has died: " + starts[0] + " starts");
    }

    @Test
    void tasksRunInTheirOrderAndLateAfterAPause()
    {
        final long[] longest = {0};
        simulationOf(() -> host ->
        {
            final CompletableFuture<Void> end = new CompletableFuture<>();
            final long[] before = {host.clock().nanoTime(), 0};
            final Future<?> unused = host.executor().scheduleAtFixedRate(() ->
            {
                final long now = host.clock().nanoTime();
                longest[0] = Math.max(longest[0], now - before[0]);
                before[0] = now;
                before[1]++;
                assertTrue(now - host.clock().nanoTime() <= 0);
                if (before[1] == 100)
                {
                    end.complete(null);
                }
            }, 10, 10, TimeUnit.MILLISECONDS);
            return end;
        }).run(TestSeeds.first(SEEDS));
        assertTrue(longest[0] > TimeUnit.MILLISECONDS.toNanos(100), () -> "no pause: " + longest[0]);
    }

    @Test
    void queriesSeeWhatTheyMust()
    {
        simulationOf(() -> host ->
        {
            final ProgramLog log = host.log();
            // Whoever does not know whether it is there asks for the first one.
            return log.append(ONE_MORE).exceptionally(unknown -> 1L).thenCompose(sequence -> log
                .query(ONE_MORE, Consistency.atLeast(sequence))
                .thenAccept(answer -> assertTrue(Counter.number(answer) >= sequence, "older than asked for"))
                .thenCompose(done -> log.query(ONE_MORE, Consistency.LINEARIZABLE))
                .thenAccept(answer -> assertTrue(Counter.number(answer) >= sequence, "not linearizable"))
                .thenCompose(done -> log.query(ONE_MORE, Consistency.LOCAL)));
        }).run(TestSeeds.first(SEEDS));
    }

    /** Asks for more until there is enough. */
    private static CompletableFuture<Long> watch(final ProgramHost host, final long seen)
    {
        return seen >= 10 ? CompletableFuture.completedFuture(seen) :
            host.log().query(Counter.more(seen), Consistency.atLeast(Math.max(1, seen))).thenCompose(answer ->
            {
                assertTrue(Counter.number(answer) >= seen, "fewer than asked for");
                return watch(host, Counter.number(answer));
            });
    }

    @Test
    void queriesMayWaitForAChange()
    {
        final List<String> lines = new ArrayList<>();
        simulationOf(() -> host -> host.number() == 1 ? watch(host, 0) : count(host, 0, 10)).withoutFaults()
            .trace(lines::add).run(TestSeeds.first(SEEDS));
        final long queries = lines.stream().filter(line -> line.contains("sends query")).count();
        assertTrue(queries < 15L * SEEDS, () -> queries + " queries");
    }

    @Test
    void commandsMayBeLong()
    {
        simulationOf(() -> host -> host.log().submit(new byte[5000]).thenCompose(
            answer -> host.log().submit(new byte[20_000]))).run(Seeds.first(3));
    }

    @Test
    void aClosedLogSaysSo()
    {
        simulationOf(() -> host ->
        {
            final CompletableFuture<byte[]> before = host.log().submit(ONE_MORE);
            host.log().close();
            return before.handle((answer, thrown) -> thrown.getClass())
                .thenAccept(type -> assertEquals(SynodException.class, type))
                .thenCompose(checked -> host.log().submit(ONE_MORE))
                .handle((answer, thrown) -> thrown.getMessage())
                .thenAccept(message -> assertHas(message, "the log was closed"));
        }).run(Seeds.first(3));
    }

    @Test
    void aListenerGetsWhatItsProgramAppends()
    {
        simulationOf(() -> host ->
        {
            final CompletableFuture<Long> heard = new CompletableFuture<>();
            final Listener listener = host.log().allowGaps(gap -> {}).listen(Start.oldest(),
                (sequence, timeNs, sessionId, buffer, offset, length) ->
                {
                    if (host.log().isOwn(sessionId))
                    {
                        heard.complete(sequence);
                    }
                });
            return countUntil(host, heard).thenRun(listener::close).thenCompose(closed -> listener.completion());
        }).run(Seeds.first(5));
    }

    private static CompletableFuture<Void> countUntil(final ProgramHost host, final CompletableFuture<?> end)
    {
        return end.isDone() ?
            CompletableFuture.completedFuture(null) : count(host, 0, 1).thenCompose(number -> countUntil(host, end));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.codec.FieldReader;
import io.synod.simulation.LogsHost;
import io.synod.simulation.Seeds;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AtomicAppendTest
{
    private final List<Object> seen = new ArrayList<>();

    @Test
    void batchesAppearWholeAndOnceDespiteFaults()
    {
        AtomicSeeds.simulation().run(Seeds.first(Integer.getInteger("synod.seeds", 10)));
    }

    @Test
    void aStaleOffsetChangesNothingAndSuccessMeansArrival()
    {
        run((host, appender) -> appender.append(AtomicSeeds.batchOf(0)).thenAccept(seen::add)
            .thenCompose(done -> AtomicSeeds.checkTargets(host, 1))
            .thenCompose(done -> appender.append(AtomicSeeds.batchOf(0))).thenAccept(seen::add)
            .thenCompose(done -> host.after(Duration.ofSeconds(1)))
            .thenCompose(done -> AtomicSeeds.checkTargets(host, 1)));
        assertEquals(List.of(true, false), seen);
    }

    @Test
    void aWrongTargetFailsTheWholeBatch()
    {
        run((host, appender) -> host.logs().create("plain", LogOptions.defaults())
            .thenCompose(done -> note(appender.append(AtomicSeeds.batchOf(0).add("plain", new byte[1]))))
            .thenCompose(done -> note(appender.append(AtomicSeeds.batchOf(0).add("missing", new byte[1]))))
            .thenCompose(done -> note(AtomicAppender.open(host.logs(), "plain")))
            .thenCompose(done -> AtomicAppender.open(host.logs(), "another"))
            .thenCompose(another -> note(another.append(AtomicSeeds.batchOf(0))))
            .thenCompose(done -> appender.offset("n")).thenAccept(seen::add)
            .thenCompose(done -> AtomicSeeds.checkTargets(host, 0)));
        assertEquals(List.of(Reason.REJECTED, Reason.NO_SUCH_LOG, Reason.LOG_EXISTS, Reason.REJECTED, 0L), seen);
    }

    @Test
    void aTargetRefusesAnotherAppenderThatSkipsTheClientsCheck()
    {
        run((host, appender) -> AtomicAppender.open(host.logs(), "another")
            .thenCompose(another -> host.logs().log("another").submitAsync(AtomicSeeds.batchOf(0).toBytes()))
            .thenCompose(done -> host.after(Duration.ofSeconds(5)))
            .thenRun(() -> assertEquals(0, host.lastSequence("a"), "commands in the target's log"))
            .thenCompose(done -> AtomicSeeds.checkTargets(host, 0)));
    }

    @Test
    void aTargetThatWasReplacedFailsTheBatchAndMovesNoOffset()
    {
        run((host, appender) -> appender.append(AtomicSeeds.batchOf(0)).thenCompose(done -> host.logs().drop("a"))
            .thenCompose(done -> note(appender.append(AtomicSeeds.batchOf(1))))
            .thenCompose(done -> host.logs().create("a", LogOptions.defaults()))
            .thenCompose(done -> note(appender.append(AtomicSeeds.batchOf(1))))
            .thenCompose(done -> AtomicAppender.open(host.logs(), "another"))
            .thenCompose(another -> recreate(host, "a", another))
            .thenCompose(done -> note(appender.append(AtomicSeeds.batchOf(1))))
            .thenCompose(done -> recreate(host, "a", appender))
            .thenCompose(done -> appender.append(AtomicSeeds.batchOf(1))).thenAccept(seen::add)
            .thenRun(() -> seen.add(host.lastSequence("a"))));
        assertEquals(List.of(Reason.NO_SUCH_LOG, Reason.REJECTED, Reason.REJECTED, true, 3L), seen);
    }

    private static CompletableFuture<?> recreate(final LogsHost host, final String log, final AtomicAppender appender)
    {
        return host.logs().drop(log)
            .thenCompose(dropped -> host.logs().create(log, appender.targetOptions(LogOptions.defaults())));
    }

    @Test
    void anAppenderDoesNotContinueWithTheOffsetsOfANewLog()
    {
        run((host, appender) -> appender.append(AtomicSeeds.batchOf(0))
            .thenCompose(done -> host.logs().drop("appender"))
            .thenCompose(done -> AtomicSeeds.open(host)).thenCompose(fresh -> note(appender.offset("n"))
                .thenCompose(done -> note(appender.append(AtomicSeeds.batchOf(0))))
                .thenCompose(done -> fresh.offset("n")).thenAccept(seen::add)));
        assertEquals(List.of(Reason.NO_SUCH_LOG, Reason.NO_SUCH_LOG, 0L), seen);
    }

    @Test
    void aPositionKeepsItsLogAndUpgradesABareOffset()
    {
        final LogPosition fifth = LogPosition.after(7, 5, 500);
        final LogPosition ninth = LogPosition.after(7, 9, 900);
        run((host, appender) -> appender.position("p").thenAccept(seen::add)
            .thenCompose(done -> move(appender, LogPosition.ofSequence(1), fifth))
            .thenCompose(done -> move(appender, LogPosition.ofSequence(1), ninth))
            .thenCompose(done -> move(appender, LogPosition.after(8, 5, 500), ninth))
            .thenCompose(done -> appender.append(new AtomicBatch().moveOffset("p", 6, 8))).thenAccept(seen::add)
            .thenCompose(done -> move(appender, fifth, ninth))
            .thenCompose(done -> move(appender, LogPosition.ofSequence(8), ninth))
            .thenCompose(done -> appender.offset("p")).thenAccept(seen::add));
        assertEquals(List.of(LogPosition.ofSequence(1), true, fifth, false, fifth, false, fifth,
            true, false, LogPosition.ofSequence(8), true, ninth, 10L), seen);
    }

    private CompletableFuture<?> move(final AtomicAppender appender, final LogPosition from, final LogPosition to)
    {
        return appender.append(new AtomicBatch().moveOffset("p", from, to)).thenAccept(seen::add)
            .thenCompose(done -> appender.position("p")).thenAccept(seen::add);
    }

    @Test
    void aReaderThatIsRewoundDoesNotTakeNewCommandsForDuplicates()
    {
        final TargetReader reader = new TargetReader(
            sequence -> true, (sequence, timeNs, session, buffer, offset, length) -> seen.add(sequence));
        for (final long sequence : new long[]{1, 2, 2})
        {
            final byte[] envelope = Envelope.begin(Envelope.DELIVER).writeInt(9).writeText("appender").writeLong(0)
                .writeLong(sequence).writeInt(1).writeBytes(new byte[1]).toBytes();
            reader.onCommand(sequence, 0, 0, new UnsafeBuffer(envelope), 0, envelope.length);
        }
        assertEquals(List.of(1L, 2L, 2L), seen);
    }

    @Test
    void aBatchWaitsForTheEndOfACut()
    {
        final List<CompletableFuture<Boolean>> appended = new ArrayList<>();
        run((host, appender) -> ConsistentCut.take(List.of(host.logs().log("appender")), 1, () ->
        {
            appended.add(appender.append(AtomicSeeds.batchOf(0)));
            return host.after(Duration.ofMillis(500)).thenCompose(due -> appender.offset("n")).thenAccept(seen::add);
        }).thenCompose(cut -> appended.get(0)).thenAccept(seen::add));
        assertEquals(List.of(0L, true), seen);
    }

    @Test
    void batchesWaitWhileATargetIsTooFarBehind()
    {
        run((host, appender) ->
        {
            host.stopLeader("a", Duration.ofSeconds(5));
            final CompletableFuture<?>[] appended = IntStream.range(0, 6).mapToObj(i -> appender.append(
                new AtomicBatch().add("a", new byte[400_000]).moveOffset("o" + i, 0, 1)))
                .toArray(CompletableFuture<?>[]::new);
            return host.after(Duration.ofSeconds(2)).thenCompose(due -> countMoved(appender))
                .thenCompose(done -> CompletableFuture.allOf(appended)).thenCompose(done -> countMoved(appender));
        });
        assertEquals(List.of(3L, 6L), seen);
    }

    private CompletableFuture<?> countMoved(final AtomicAppender appender)
    {
        return IntStream.range(0, 6).mapToObj(i -> appender.offset("o" + i))
            .reduce((left, right) -> left.thenCombine(right, Long::sum)).orElseThrow().thenAccept(seen::add);
    }

    @Test
    void aBatchNamesItsLimits()
    {
        final AtomicBatch batch = new AtomicBatch().add("a", new byte[300_000]).moveOffset("n", 0, 1);
        assertTrue(assertThrows(IllegalArgumentException.class, () -> batch.add("a", new byte[300_000]))
            .getMessage().contains("MAX_LENGTH"));
        assertThrows(IllegalArgumentException.class, () -> batch.moveOffset("n", 1, 2));
        assertThrows(IllegalArgumentException.class, () -> batch.moveOffset("\n", 1, 2));
        assertThrows(IllegalArgumentException.class, () -> batch.add("no name", new byte[0]));
    }

    @Test
    void aDamagedBatchIsRejectedOrReadExactly()
    {
        final Random random = new Random(1);
        final byte[] whole = AtomicSeeds.batchOf(7).toBytes();
        int rejected = 0;
        for (int i = 0; i < 5_000; i++)
        {
            final byte[] bytes = Arrays.copyOf(whole, i % 2 == 0 ? whole.length : 1 + random.nextInt(whole.length + 9));
            bytes[random.nextInt(bytes.length)] = (byte)random.nextInt();
            try
            {
                assertArrayEquals(bytes, AtomicBatch.read(new FieldReader(bytes)).toBytes());
            }
            catch (final IllegalArgumentException ex)
            {
                rejected++;
            }
        }
        assertTrue(rejected > 0 && rejected < 5_000);
    }

    private CompletableFuture<?> note(final CompletableFuture<?> failing)
    {
        return failing.handle((result, failure) -> seen.add(SynodException.failureOf(failure).orElseThrow().reason()));
    }

    private static void run(final BiFunction<LogsHost, AtomicAppender, CompletableFuture<?>> program)
    {
        AtomicSeeds.withTargets().withoutFaults()
            .atStart(host -> AtomicSeeds.open(host).thenCompose(appender -> program.apply(host, appender)))
            .run(Seeds.of(1));
    }
}

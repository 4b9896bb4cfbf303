// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.simulator.mutant.TestScript;

import static io.synod.kafka.records.LongBatches.ANY_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * When a writer may reject a batch for a gap. The log had the sequence numbers up to 3 when the writer asked it, and
 * another gateway may have stored more since.
 */
public final class GapsTest
{
    private static final long BALLOT = 1;

    private final CompletableFuture<Long> appended = new CompletableFuture<>();
    private final CompletableFuture<LogProducer> opened = new CompletableFuture<>();
    private final LogProducer producer = fake(LogProducer.class, (proxy, method, arguments) -> switch (method.getName())
    {
        case "lastNumber" -> 4L;
        case "lastNumberBeforeEpoch" -> 0L;
        case "appendAllAsync" -> appended;
        default -> throw new AssertionError(method.getName());
    });

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(GapsTest.class);
    }

    private static <T> T fake(final Class<T> type, final InvocationHandler handler)
    {
        return type.cast(Proxy.newProxyInstance(GapsTest.class.getClassLoader(), new Class<?>[]{type}, handler));
    }

    private static Batch batch(final int sequence)
    {
        return new Batch(7, (short)0, sequence, List.of(List.of(new byte[1])), List.of(), 1, -1, true, false);
    }

    private static Errors errorOf(final CompletableFuture<Long> offset)
    {
        return offset.handle((stored, ex) -> KafkaErrors.of(ex)).getNow(null);
    }

    private BatchWriter open(final int sequence)
    {
        final BatchWriter writer = new BatchWriter((short)0, sequence, true, BALLOT, null);
        writer.open(fake(OrderedLog.class, (proxy, method, arguments) -> opened), 0, batch(sequence),
            Duration.ofHours(1), () -> true);
        return writer;
    }

    @Test
    void theBatchForWhichTheNameWasOpenedIsRejected()
    {
        final CompletableFuture<Long> offset = open(9).write(batch(9), ANY_LENGTH);
        opened.complete(producer);
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, errorOf(offset));
    }

    @Test
    void aBatchThatArrivesWhileTheNameIsOpeningMustBeResent()
    {
        final BatchWriter writer = open(4);
        final CompletableFuture<Long> abandoned = writer.write(batch(4), ANY_LENGTH);
        final CompletableFuture<Long> later = writer.write(batch(9), ANY_LENGTH);
        opened.complete(producer);

        assertEquals(Errors.NOT_ENOUGH_REPLICAS, errorOf(later));
        assertFalse(abandoned.isDone());
    }

    @Test
    void aBatchBehindASlowAppendMustBeResentAndThenGetsANewWriter()
    {
        opened.complete(producer);
        final BatchWriter writer = open(4);
        final CompletableFuture<Long> abandoned = writer.write(batch(4), ANY_LENGTH);
        assertTrue(writer.isUsable(BALLOT, batch(9)));
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, errorOf(writer.write(batch(9), ANY_LENGTH)));

        appended.complete(5L);
        assertEquals(4, abandoned.getNow(-1L));
        assertFalse(writer.isUsable(BALLOT, batch(9)));
    }
}

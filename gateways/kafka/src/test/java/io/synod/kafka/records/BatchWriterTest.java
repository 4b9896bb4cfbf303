// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.testing.LocalCluster;

import static io.synod.kafka.records.LongBatches.ANY_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Tag("once")
class BatchWriterTest
{
    private static final Duration EXPIRY = Duration.ofHours(1);
    private static final Batch PLAIN =
        new Batch(-1, (short)-1, -1, List.of(List.of(new byte[1])), List.of(), 1, -1, true, false);

    private static BatchWriter open(final OrderedLog log, final boolean isServedHere)
    {
        final BatchWriter writer = new BatchWriter((short)0, 0, true, 1, null);
        writer.open(log, 0, PLAIN, EXPIRY, () -> isServedHere);
        return writer;
    }

    private static Errors errorOf(final CompletableFuture<Long> offset)
    {
        return KafkaErrors.of(assertThrows(ExecutionException.class, offset::get));
    }

    @Test
    void aGatewayThatHasLostThePartitionCannotAppend() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.start(1))
        {
            final OrderedLog log = cluster.node(0);
            final BatchWriter earlier = open(log, true);
            assertEquals(0, earlier.write(PLAIN, ANY_LENGTH).get());
            assertEquals(1, open(log, true).write(PLAIN, ANY_LENGTH).get());

            assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, errorOf(earlier.write(PLAIN, ANY_LENGTH)));
            assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, errorOf(open(log, false).write(PLAIN, ANY_LENGTH)));
            assertEquals(3, log.endSequence().get());
        }
    }

    @Test
    void producersRetryWhileTheLeaderOpensNoLogProducer()
    {
        final OrderedLog mixed = (OrderedLog)Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{OrderedLog.class}, (proxy, method, arguments) ->
            CompletableFuture.failedFuture(new SynodException(Reason.UNSUPPORTED, "a member is unknown")));
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, errorOf(open(mixed, true).write(PLAIN, ANY_LENGTH)));
    }

    @Test
    void sequenceNumbersWrapAround()
    {
        final long before = 40;
        final long wrap = before + 1 + (1L << 31);
        assertEquals(before + 1, BatchWriter.numberOf(0, before + 1, before));
        assertEquals(wrap, BatchWriter.numberOf(0, wrap, before));
        assertEquals(wrap - 1, BatchWriter.numberOf(Integer.MAX_VALUE, wrap + 5, before));
        assertEquals(wrap + 2, BatchWriter.numberOf(2, wrap - 1, before));
        assertEquals(wrap + (1L << 31), BatchWriter.numberOf(0, wrap + (1L << 31), before));
    }
}

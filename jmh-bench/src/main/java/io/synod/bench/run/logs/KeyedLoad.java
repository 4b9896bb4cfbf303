// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.logs;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

import io.synod.Codec;
import io.synod.Start;
import io.synod.bench.load.RunFailure;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Producer;
import io.synod.topics.RecordId;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;

/** Writes each key of a topic once, and then random keys. The values are random, so they do not compress. */
final class KeyedLoad
{
    private static final int NOISE_LENGTH = 16 << 20;
    /** Records are sent in bursts at this interval, so that the sender does not spin. */
    private static final long TICK_NS = 1_000_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[] noise = new byte[NOISE_LENGTH];
    private final Topic topic;
    private final int valueLength;
    /** The number of each key's latest record, which is also the start of its value. */
    private final long[] latest;
    private long lastSequence;

    KeyedLoad(final Topic topic, final int keys, final int payload)
    {
        this.topic = topic;
        valueLength = payload - Long.BYTES;
        latest = new long[keys];
        random.nextBytes(noise);
    }

    int keys()
    {
        return latest.length;
    }

    /** Returns the latencies in nanoseconds, each from the time at which its record was due. */
    Histogram write(final long count, final int perSecond) throws InterruptedException
    {
        final Producer<byte[]> producer = topic.producer(Codec.bytes());
        final Histogram latencies = new SynchronizedHistogram(3);
        final AtomicReference<Throwable> failure = new AtomicReference<>();
        final long startNs = System.nanoTime();
        CompletableFuture<RecordId> last = null;
        for (long number = 0; number < count && failure.get() == null; number++)
        {
            final long dueNs = startNs + (long)(number * 1e9 / perSecond) / TICK_NS * TICK_NS;
            while (System.nanoTime() - dueNs < 0)
            {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            final int key = number < latest.length ? (int)number : random.nextInt(latest.length);
            latest[key] = number;
            last = producer.sendBinary(ByteBuffer.allocate(Long.BYTES).putLong(key).array(), valueOf(number), Map.of())
                .whenComplete((id, ex) ->
                {
                    latencies.recordValue(System.nanoTime() - dueNs);
                    if (ex != null)
                    {
                        failure.set(ex);
                    }
                });
        }
        lastSequence = last == null ? 0 : LogsClient.await(last).sequence();
        if (failure.get() != null)
        {
            throw new RunFailure("an append has failed: " + failure.get());
        }
        return latencies;
    }

    private byte[] valueOf(final long number)
    {
        final int from = Math.floorMod(number * 1_000_003, NOISE_LENGTH - valueLength);
        return ByteBuffer.wrap(Arrays.copyOfRange(noise, from, from + valueLength)).putLong(number).array();
    }

    /** Reads the topic from its beginning, checks each key's final value, and returns the number of records. */
    long verify() throws InterruptedException
    {
        final long[] found = new long[latest.length];
        Arrays.fill(found, -1);
        final AtomicLong sequence = new AtomicLong();
        final AtomicLong records = new AtomicLong();
        try (TopicConsumer consumer =
            topic.consumer(ConsumerOptions.noGroup().withStart(Start.oldest()), Codec.bytes(), record ->
            {
                final long number = ByteBuffer.wrap(record.value()).getLong();
                found[(int)ByteBuffer.wrap(record.keyBytes()).getLong()] =
                    Arrays.equals(valueOf(number), record.value()) ? number : -1;
                sequence.set(record.sequence());
                records.incrementAndGet();
            }))
        {
            while (sequence.get() < lastSequence)
            {
                if (consumer.poll(1024, LogsClient.LIMIT) == 0)
                {
                    throw new RunFailure("the consumer gets no record after " + sequence);
                }
            }
        }
        final int wrong = Arrays.mismatch(latest, found);
        if (wrong >= 0)
        {
            throw new RunFailure("key " + wrong + " has record " + found[wrong] + " instead of " + latest[wrong]);
        }
        return records.get();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Appender;
import io.synod.Codec;
import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;

/** Appends, submits and queries for the {@link CarelessApplication}, from arrays that it reuses. For one thread. */
final class CarelessWriter
{
    static final int LIMIT = 1 << 20;

    private static final int[] SHORT_LENGTHS = {0, 1, 7, 8, 100, 1400, 9000};
    private static final int[] LONG_LENGTHS = {33_000, 300_000, LIMIT - 1, LIMIT, LIMIT + 1};
    private static final Codec<byte[]> SAME_ARRAY = Codec.bytes();

    private final CarelessApplication application;
    private final String name;
    private final Random random;
    private final Map<Integer, byte[]> arrays = new HashMap<>();

    CarelessWriter(final CarelessApplication application, final String name, final long seed)
    {
        this.application = application;
        this.name = name;
        random = new Random(seed);
    }

    /** Makes a few calls on a log. */
    void step() throws InterruptedException
    {
        final CarelessApplication.Handle handle = application.anyLog(random);
        final int kind = random.nextInt(60);
        if (kind == 0)
        {
            produce(handle);
        }
        else if (kind == 1)
        {
            offer(handle);
        }
        else
        {
            for (int left = random.nextInt(20); left >= 0; left--)
            {
                misuse(handle, call(handle, nextArray()));
            }
        }
    }

    /** Appends the longest commands as fast as the log takes them, while it has no leader. */
    void flood(final CarelessApplication.Handle handle) throws InterruptedException
    {
        final byte[] command = changed(arrays.computeIfAbsent(LIMIT, byte[]::new));
        record(handle.name(), List.of(CallLedger.fingerprint(command)), false, handle.log().append(command));
    }

    /** Appends one command, as a callback or a handler does. */
    CompletableFuture<?> appendOne(final CarelessApplication.Handle handle) throws InterruptedException
    {
        return call(handle, changed(new byte[random.nextInt(10) == 0 ? 100_000 : random.nextInt(100)]));
    }

    private byte[] nextArray()
    {
        final int kind = random.nextInt(100);
        if (kind < 10)
        {
            return changed(new byte[random.nextInt(1 << random.nextInt(21))]);
        }
        final int[] lengths = kind < 12 ? LONG_LENGTHS : SHORT_LENGTHS;
        final int length = lengths[random.nextInt(lengths.length)];
        // Keep only one of the longest arrays, so that the application itself leaves the heap to Synod.
        return changed(length > 300_000 && length != LIMIT ? new byte[length] :
            arrays.computeIfAbsent(length, byte[]::new));
    }

    private byte[] changed(final byte[] array)
    {
        Arrays.fill(array, (byte)random.nextInt());
        for (int i = 0; i < Math.min(array.length, 16); i++)
        {
            array[i < 8 ? i : array.length + 7 - i] = (byte)random.nextInt();
        }
        return array;
    }

    private CompletableFuture<?> call(final CarelessApplication.Handle handle, final byte[] bytes)
        throws InterruptedException
    {
        final OrderedLog log = handle.log();
        final long fingerprint = CallLedger.fingerprint(bytes);
        final int kind = random.nextInt(bytes.length > ReplicatedStateMachine.Query.MAX_LENGTH ? 6 : 10);
        final CompletableFuture<?> future = switch (kind)
        {
            case 0 -> log.append(bytes);
            case 1 -> log.append(bytes, SAME_ARRAY);
            case 2 -> log.appendAsync(bytes);
            case 3 -> log.submit(bytes);
            case 4 -> log.submitAsync(bytes);
            case 5 -> log.submitWithoutAnswer(bytes);
            case 6 -> log.appendAll(List.of(bytes, bytes));
            case 7 -> log.appendAllAsync(List.of(bytes, bytes));
            case 8 -> log.query(bytes, Consistency.LINEARIZABLE);
            default -> log.queryAsync(bytes, Consistency.LOCAL);
        };
        changed(bytes);
        record(handle.name(), Collections.nCopies(kind == 6 || kind == 7 ? 2 : 1, fingerprint), kind >= 8, future);
        return future;
    }

    private void record(
        final String log, final List<Long> fingerprints, final boolean isQuery, final CompletableFuture<?> future)
    {
        final long length = fingerprints.get(0) >>> 32;
        application.onPassed(length);
        application.ledger.add(new CallLedger.Call(name + " on " + log, fingerprints, isQuery, length > LIMIT, future));
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void misuse(final CarelessApplication.Handle handle, final CompletableFuture<?> future)
        throws InterruptedException
    {
        final long seed = random.nextLong();
        switch (random.nextInt(200))
        {
            case 0 -> future.cancel(true);
            case 1 -> future.orTimeout(random.nextInt(5), TimeUnit.MILLISECONDS);
            case 2 -> awaitBriefly(future);
            case 3 -> future.thenRun(() -> application.attempt(() -> application.block(Math.floorMod(seed, 300))));
            case 4, 5 -> future.thenRun(() -> Thread.currentThread().interrupt());
            case 6, 7, 8 -> future.thenRun(CarelessApplication::throwOnPurpose);
            case 9, 10, 11, 12 -> future.whenComplete((result, failure) -> application.appendOne(handle, seed, false));
            case 13, 14 -> future.thenRun(() -> application.appendOne(handle, seed, true));
            default ->
            {
                // Most futures are ignored.
            }
        }
    }

    static void awaitBriefly(final CompletableFuture<?> future) throws InterruptedException
    {
        try
        {
            future.get(300, TimeUnit.MILLISECONDS);
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            // The ledger judges the outcome.
        }
    }

    /** Closes the producer twice, and sometimes before its commands are acknowledged. */
    private void produce(final CarelessApplication.Handle handle) throws InterruptedException
    {
        final String producerName = "producer" + random.nextLong();
        final CompletableFuture<LogProducer> opening = handle.log().openProducer(producerName);
        try
        {
            awaitBriefly(opening);
        }
        finally
        {
            opening.cancel(false);
        }
        if (opening.isCompletedExceptionally())
        {
            return;
        }
        try (LogProducer producer = opening.join(); LogProducer again = producer)
        {
            CompletableFuture<Long> last = null;
            for (int number = 1; number <= 5; number++)
            {
                final byte[] command = changed(arrays.computeIfAbsent(300_000, byte[]::new));
                final long fingerprint = CallLedger.fingerprint(command);
                last = again.append(number, command);
                record(producerName, List.of(fingerprint), false, last);
            }
            if (random.nextBoolean())
            {
                awaitBriefly(last);
            }
        }
    }

    /** Offers parts of one buffer, and closes the appender twice, whether or not they are acknowledged. */
    private void offer(final CarelessApplication.Handle handle) throws InterruptedException
    {
        final String series = "appender" + random.nextLong();
        final Map<Long, CompletableFuture<Long>> futures = new HashMap<>();
        final byte[] array = arrays.computeIfAbsent(33_000, byte[]::new);
        final UnsafeBuffer buffer = new UnsafeBuffer(array);
        try (Appender appender = handle.log().newAppender(); Appender again = appender)
        {
            for (int step = 0; step < 40; step++)
            {
                final int offset = random.nextInt(8);
                final int length = random.nextInt(changed(array).length - offset);
                final long fingerprint = CallLedger.fingerprint(buffer, offset, length);
                final long id = appender.offer(buffer, offset, length);
                if (id > 0)
                {
                    futures.put(id, new CompletableFuture<>());
                    record(series, List.of(fingerprint), false, futures.get(id));
                }
                again.poll((requestId, sequence, durability) -> futures.get(requestId).complete(sequence));
                application.block(1);
            }
        }
        finally
        {
            futures.values().forEach(future -> future.cancel(false));
        }
    }
}

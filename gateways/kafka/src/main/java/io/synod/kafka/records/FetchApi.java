// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.Subscription;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.Request;
import io.synod.support.BackgroundLog;
import io.synod.support.Daemon;
import io.synod.support.Futures;

/**
 * Serves Fetch on one thread, which sleeps until a subscription of a waiting request has records. It does not support
 * Kafka's incremental fetch sessions, so clients name all their partitions in each request.
 */
public final class FetchApi implements AutoCloseable
{
    private static final int MIN_VERSION = 4;
    /** Later versions are not served, because they name topics by id. */
    private static final int MAX_VERSION = 12;
    private static final long CLOSE_MS = 3000;
    private static final long MEMORY_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Thread thread = new Daemon("synod-kafka-fetch").newThread(this::run);
    private final Queue<Fetch> arrived = new ConcurrentLinkedQueue<>();
    private final List<Fetch> waiting = new ArrayList<>();
    private final List<Subscription> awaited = new ArrayList<>();
    private final Fetch.Context context;
    private final Scans scans;
    private String lastCorruption;
    private volatile boolean isClosed;

    /** {@code memory} is the budget for responses. */
    public FetchApi(final TopicCache topics, final Leaders leaders, final MemoryBudget memory, final Scans scans)
    {
        this.scans = scans;
        context = new Fetch.Context(leaders, topics, new Cursors(leaders::localJournal, topics::optionsOf), memory,
            () -> LockSupport.unpark(thread), this::onCorrupt);
    }

    /** Registers the handler, and starts the fetch thread. */
    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.FETCH, MIN_VERSION, MAX_VERSION, FetchRequestData.class, this::fetch);
        thread.start();
    }

    private CompletableFuture<FetchResponseData> fetch(final Request<FetchRequestData> request)
    {
        if (request.data().sessionEpoch() > 0)
        {
            return CompletableFuture.completedFuture(
                new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code()));
        }
        final List<PartitionFetch> parts = new ArrayList<>();
        final Set<TopicPartition> named = new HashSet<>();
        for (final FetchTopic topic : request.data().topics())
        {
            for (final FetchPartition partition : topic.partitions())
            {
                // Skip duplicate partitions. Each would take a cursor, and could exhaust the pool.
                if (named.add(new TopicPartition(topic.topic(), partition.partition())))
                {
                    parts.add(new PartitionFetch(
                        topic.topic(), partition, request.version(), request.data().isolationLevel() != 0,
                        scans.of(request),
                        Futures.attempt(() -> find(request, topic.topic(), partition.partition()))));
                }
            }
        }
        final Fetch fetch = new Fetch(request, parts, context.wake());
        return CompletableFuture.allOf(parts.stream().map(PartitionFetch::found).toArray(CompletableFuture[]::new))
            .exceptionally(ex -> null).thenCompose(found ->
            {
                arrived.add(fetch);
                context.wake().run();
                return fetch.response();
            });
    }

    private CompletableFuture<Partition> find(final Request<?> request, final String kafkaName, final int index)
    {
        final String name = TopicNames.toSynod(kafkaName);
        if (!request.session().access().mayConsume(name))
        {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        return context.topics().partition(name, index);
    }

    private void run()
    {
        while (!isClosed)
        {
            try
            {
                step();
            }
            catch (final RuntimeException | OutOfMemoryError | InternalError ex)
            {
                // The JVM throws InternalError if a mapped file cannot be read.
                abortAll(ex);
            }
        }
        abortAll(Errors.NOT_LEADER_OR_FOLLOWER.exception());
        context.cursors().close();
    }

    private void step()
    {
        for (Fetch fetch = arrived.poll(); fetch != null; fetch = arrived.poll())
        {
            waiting.add(fetch);
            fetch.begin(context);
        }
        final long nowNs = System.nanoTime();
        waiting.removeIf(fetch -> fetch.poll(context, nowNs));
        long waitNs = context.cursors().expire(nowNs);
        awaited.clear();
        for (final Fetch fetch : waiting)
        {
            waitNs = Math.min(waitNs, fetch.await(awaited, nowNs));
        }
        // Check again before parking: opening a subscription may have consumed a new request's unpark().
        if (!arrived.isEmpty() || isClosed)
        {
            return;
        }
        if (!waiting.isEmpty() && context.memory().load() >= 2)
        {
            LockSupport.parkNanos(MEMORY_RETRY_NS);
        }
        else
        {
            Subscription.awaitAny(awaited, Duration.ofNanos(waitNs));
        }
    }

    private void abortAll(final Throwable cause)
    {
        waiting.forEach(fetch -> fetch.abort(context, cause));
        waiting.clear();
    }

    /**
     * Logs a command that is not a valid record, because a fetch response cannot carry the details. Repeats caused by
     * the consumer's retries are not logged.
     */
    private void onCorrupt(final String description)
    {
        if (!description.equals(lastCorruption))
        {
            lastCorruption = description;
            BackgroundLog.warn(
                "a Kafka consumer has stopped in " + description + ". Move its offset past that command");
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        context.wake().run();
        Daemon.join(thread, CLOSE_MS);
    }
}

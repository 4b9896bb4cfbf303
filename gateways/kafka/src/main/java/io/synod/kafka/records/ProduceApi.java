// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponseCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Futures;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.protocol.Traffic;
import io.synod.logs.LocalReplica;
import io.synod.messaging.AtomicAppender;

/** Serves Produce and InitProducerId. Whatever {@code acks} is, a response means that a majority has the records. */
public final class ProduceApi implements AutoCloseable
{
    /** Later versions are not served, because they name topics by id. */
    private static final int MAX_VERSION = 12;
    private static final int MIN_VERSION = 3;
    private static final int MAX_INIT_VERSION = 5;

    /**
     * The Produce state of one connection. Several of its requests can be in flight. To preserve their order, each is
     * handed to the {@link BatchWriters} only after the previous one.
     */
    private static final class Pipeline
    {
        CompletableFuture<?> submitted = CompletableFuture.completedFuture(null);
        /** The partitions whose last batch failed with a retriable error. */
        final Set<Partition> interrupted = ConcurrentHashMap.newKeySet();
    }

    /** One partition of a request. */
    private record Part(
        String topic, PartitionProduceData data, CompletableFuture<Partition> partition,
        CompletableFuture<Long> offset)
    {
        Partition partitionOrNull()
        {
            return partition.isDone() && !partition.isCompletedExceptionally() ? partition.join() : null;
        }
    }

    private final TopicCache topics;
    private final Leaders leaders;
    private final Traffic traffic;
    private final BatchParser parser;
    private final BatchWriters writers;
    private final MemoryBudget memory = new MemoryBudget();
    private final SecureRandom random = new SecureRandom();

    public ProduceApi(
        final TopicCache topics, final Leaders leaders, final int maxCommandLength, final Duration producerExpiry,
        final Traffic traffic)
    {
        this.traffic = traffic;
        this.topics = topics;
        this.leaders = leaders;
        parser = new BatchParser(maxCommandLength);
        writers = new BatchWriters(leaders, producerExpiry);
    }

    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.PRODUCE, MIN_VERSION, MAX_VERSION, ProduceRequestData.class, this::produce);
        apis.add(ApiKeys.INIT_PRODUCER_ID, 0, MAX_INIT_VERSION, InitProducerIdRequestData.class, this::initProducerId);
    }

    /**
     * The error for transactional requests. It is an authorization error, on which clients fail immediately. With a
     * more accurate error code, they would retry for a minute or more.
     */
    static ApiException noTransactions()
    {
        return Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.exception("Synod does not support Kafka's transactions");
    }

    /**
     * Assigns a random producer id. Unlike a counter, it needs no stored state, is not reused after a restore, and
     * cannot be guessed by another client.
     */
    private CompletableFuture<InitProducerIdResponseData> initProducerId(
        final Request<InitProducerIdRequestData> request)
    {
        if (request.data().transactionalId() != null)
        {
            throw noTransactions();
        }
        return CompletableFuture.completedFuture(
            new InitProducerIdResponseData().setProducerId(random.nextLong() >>> 1).setProducerEpoch((short)0));
    }

    private CompletableFuture<ProduceResponseData> produce(final Request<ProduceRequestData> request)
    {
        final ProduceRequestData data = request.data();
        if (data.acks() < -1 || data.acks() > 1)
        {
            throw Errors.INVALID_REQUIRED_ACKS.exception();
        }
        if (data.transactionalId() != null)
        {
            throw noTransactions();
        }
        final List<Part> parts = new ArrayList<>();
        data.topicData().forEach(topic -> topic.partitionData().forEach(partition -> parts.add(new Part(topic.name(),
            partition, Futures.attempt(() -> find(request, topic.name(), partition.index())),
            new CompletableFuture<>()))));
        final Pipeline pipeline = request.session().attachment(Pipeline.class, Pipeline::new);
        final CompletableFuture<?> found =
            CompletableFuture.allOf(parts.stream().map(Part::partition).toArray(CompletableFuture[]::new));
        pipeline.submitted = CompletableFuture.allOf(pipeline.submitted, found).handle((done, ex) ->
        {
            parts.forEach(part -> submit(request, part, pipeline));
            return null;
        });
        final CompletableFuture<Void> finished =
            CompletableFuture.allOf(parts.stream().map(Part::offset).toArray(CompletableFuture[]::new));
        if (data.acks() == 0)
        {
            return finished.thenApply(done -> null);
        }
        return finished.completeOnTimeout(null, Math.max(1, data.timeoutMs()), TimeUnit.MILLISECONDS)
            .handle((done, ex) -> responseOf(parts, pipeline));
    }

    private CompletableFuture<Partition> find(final Request<?> request, final String kafkaName, final int index)
    {
        final String name = TopicNames.toSynod(kafkaName);
        if (!request.session().access().mayProduce(name))
        {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        return topics.partition(name, index);
    }

    private void submit(final Request<ProduceRequestData> request, final Part part, final Pipeline pipeline)
    {
        final Future<?> unused = part.partition.thenCompose(partition -> write(request, part, partition))
            .whenComplete((offset, ex) ->
            {
                final Partition partition = part.partitionOrNull();
                if (ex == null)
                {
                    pipeline.interrupted.remove(partition);
                    part.offset.complete(offset);
                    return;
                }
                final Errors error = topics.onFailure(partition, ex);
                if (partition != null && error.exception() instanceof RetriableException)
                {
                    pipeline.interrupted.add(partition);
                }
                part.offset.completeExceptionally(error.exception(KafkaErrors.messageOf(ex)));
            });
    }

    private CompletableFuture<Long> write(
        final Request<ProduceRequestData> request, final Part part, final Partition partition)
    {
        if (request.data().acks() != 0 && request.session().closed().isDone())
        {
            // The producer has given up on this request, and may have sent later records to another broker.
            throw Errors.NETWORK_EXCEPTION.exception();
        }
        if (AtomicAppender.isTarget(partition.info().options()))
        {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception(
                "the topic is the target of an atomic appender, so Kafka clients can only read it");
        }
        if (memory.load() >= 1)
        {
            throw Errors.REQUEST_TIMED_OUT.exception("the gateway has too many unacknowledged records");
        }
        final Batch batch = parser.parse(part.data.records(), request.version(), System.currentTimeMillis());
        final long heapBytes = batch.heapBytes();
        memory.take(heapBytes);
        return Futures.attempt(() -> writers.write(partition, batch)).whenComplete((offset, ex) ->
        {
            memory.release(heapBytes);
            if (ex == null)
            {
                batch.entries().forEach(entry -> traffic.onProduced(entry.size()));
            }
        });
    }

    private ProduceResponseData responseOf(final List<Part> parts, final Pipeline pipeline)
    {
        final Map<String, TopicProduceResponse> byTopic = new LinkedHashMap<>();
        for (final Part part : parts)
        {
            byTopic.computeIfAbsent(part.topic, name -> new TopicProduceResponse().setName(name))
                .partitionResponses().add(responseOf(part, pipeline));
        }
        return new ProduceResponseData().setResponses(new TopicProduceResponseCollection(byTopic.values().iterator()));
    }

    private PartitionProduceResponse responseOf(final Part part, final Pipeline pipeline)
    {
        final Partition partition = part.partitionOrNull();
        final PartitionProduceResponse response =
            new PartitionProduceResponse().setIndex(part.data.index()).setBaseOffset(BatchWriter.UNKNOWN_OFFSET);
        if (!part.offset.isDone())
        {
            return response.setErrorCode(Errors.REQUEST_TIMED_OUT.code());
        }
        return part.offset.handle((offset, ex) ->
        {
            final Errors error = KafkaErrors.of(ex);
            if (partition != null)
            {
                // Without the log start offset, the Java producer would retry UNKNOWN_PRODUCER_ID forever.
                response.setLogStartOffset(
                    leaders.localReplica(partition.info()).map(LocalReplica::firstSequence).orElse(1L) - 1);
            }
            if (error == Errors.NONE)
            {
                return response.setBaseOffset(offset);
            }
            // While an earlier batch awaits a retry, librdkafka treats UNKNOWN_PRODUCER_ID as fatal. Report an
            // out-of-order sequence instead.
            final boolean isGap = error == Errors.UNKNOWN_PRODUCER_ID && pipeline.interrupted.contains(partition);
            return response.setErrorCode((isGap ? Errors.OUT_OF_ORDER_SEQUENCE_NUMBER : error).code())
                .setErrorMessage(KafkaErrors.messageOf(ex));
        }).join();
    }

    @Override
    public void close()
    {
        writers.close();
    }
}

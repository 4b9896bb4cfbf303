// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponseCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.protocol.Traffic;
import io.synod.kafka.transactions.OpenTransactions;
import io.synod.kafka.transactions.Permit;
import io.synod.kafka.transactions.Sender;
import io.synod.messaging.AtomicAppender;
import io.synod.role.Limits;
import io.synod.support.Futures;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TransactionTag;

/** Serves Produce. Whatever {@code acks} is, a response means that a majority has the records. */
public final class ProduceApi implements AutoCloseable
{
    /** Later versions are not served, because they name topics by id. */
    private static final int MAX_VERSION = 12;
    private static final int MIN_VERSION = 3;
    private static final String MAX_MESSAGE_BYTES = "max.message.bytes";
    /** The memory that is charged for a batch besides its records. It also bounds the number of busy writers. */
    private static final int BATCH_OVERHEAD = 2048;
    /**
     * The base offset of a stored batch whose offsets are unknown. The Java client understands -1. Other clients count
     * up from the base offset, so theirs must be so low that no record gets the offset of another.
     */
    private static final long NO_OFFSETS = -(1L << 40);

    /** One partition of a request. {@code permit} is null unless the request names a transactional id. */
    private record Part(
        String topic, PartitionProduceData data, CompletableFuture<Partition> partition,
        CompletableFuture<Permit> permit, CompletableFuture<Long> offset)
    {
        CompletableFuture<?> ready()
        {
            return permit == null ? partition : CompletableFuture.allOf(partition, permit);
        }

        Interruptions.Mark mark()
        {
            return Interruptions.Mark.of(topic, data.index(), data.records());
        }

        /** Throws the failure of this finished part, with the partition's name. */
        void requireStored()
        {
            final Throwable failure = offset.handle((stored, ex) -> ex).join();
            if (failure != null)
            {
                throw KafkaErrors.of(failure).exception(
                    topic + "/" + data.index() + ": " + KafkaErrors.messageOf(failure));
            }
        }

        Partition partitionOrNull()
        {
            return partition.isDone() && !partition.isCompletedExceptionally() ? partition.join() : null;
        }
    }

    private final TopicCache topics;
    private final Leaders leaders;
    private final Traffic traffic;
    private final TimeIndexes times;
    private final OpenTransactions transactions;
    private final BatchParser parser;
    private final BatchParser taggedParser;
    private final BatchWriters writers;
    private final MemoryBudget memory;
    private final int defaultMaxBytes;
    private final int maxAtomicLength;

    /**
     * {@code memory} is the budget for records that are not acknowledged yet. {@code memoryLoad} is its load, or that
     * of the budget for requests if that is higher.
     */
    public ProduceApi(
        final TopicCache topics, final Leaders leaders, final OpenTransactions transactions, final Limits limits,
        final Duration producerExpiry, final MemoryBudget memory, final DoubleSupplier memoryLoad,
        final Traffic traffic, final TimeIndexes times)
    {
        this.transactions = transactions;
        this.times = times;
        this.memory = memory;
        this.traffic = traffic;
        this.topics = topics;
        this.leaders = leaders;
        maxAtomicLength = limits.maxAtomicLength();
        parser = new BatchParser(limits.maxCommandLength(), 0, maxAtomicLength);
        taggedParser = new BatchParser(limits.maxCommandLength(), TransactionTag.LENGTH, LongBatches.ANY_LENGTH);
        writers = new BatchWriters(topics, leaders, producerExpiry, limits, memoryLoad);
        defaultMaxBytes = Math.max(limits.maxCommandLength(), BatchParser.KAFKA_MAX_LENGTH);
    }

    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.PRODUCE, MIN_VERSION, MAX_VERSION, ProduceRequestData.class, this::produce);
    }

    private CompletableFuture<ProduceResponseData> produce(final Request<ProduceRequestData> request)
    {
        final ProduceRequestData data = request.data();
        if (data.acks() < -1 || data.acks() > 1)
        {
            throw Errors.INVALID_REQUIRED_ACKS.exception();
        }
        final CompletableFuture<Permit> permit = permitFor(request);
        final List<Part> parts = new ArrayList<>();
        data.topicData().forEach(topic -> topic.partitionData().forEach(partition -> parts.add(new Part(topic.name(),
            partition, Futures.attempt(() -> find(request, topic.name(), partition.index())), permit,
            new CompletableFuture<>()))));
        final Pipeline pipeline =
            request.session().attachment(Pipeline.class, () -> new Pipeline(request.session().executor(), memory));
        parts.forEach(part -> pipeline.add(part.ready(), () -> submit(request, part)));
        final CompletableFuture<Void> finished =
            CompletableFuture.allOf(parts.stream().map(Part::offset).toArray(CompletableFuture[]::new));
        if (data.acks() == 0)
        {
            return finished.handle((done, ex) ->
            {
                parts.forEach(Part::requireStored);
                return null;
            });
        }
        // The timeout starts when the last batch has its memory, because a timeout makes the client resend.
        pipeline.add(CompletableFuture.completedFuture(null), () -> startTimeout(finished, data.timeoutMs()));
        return finished.handle((done, ex) ->
        {
            parts.forEach(part -> part.offset.completeExceptionally(Errors.REQUEST_TIMED_OUT.exception()));
            return responseOf(request, parts);
        });
    }

    private CompletableFuture<Permit> permitFor(final Request<ProduceRequestData> request)
    {
        final String id = request.data().transactionalId();
        if (id == null)
        {
            return null;
        }
        Sender.checkAccess(request.session(), id);
        return transactions.permit(id);
    }

    private static void startTimeout(final CompletableFuture<Void> finished, final int timeoutMs)
    {
        final Future<?> unused = finished.completeOnTimeout(null, Math.max(1, timeoutMs), TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Partition> find(
        final Request<ProduceRequestData> request, final String kafkaName, final int index)
    {
        final String name = TopicNames.toSynod(kafkaName);
        if (!request.session().access().mayProduce(name))
        {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        return topics.partition(name, index);
    }

    private void submit(final Request<ProduceRequestData> request, final Part part)
    {
        final Interruptions interruptions = request.session().attachment(Interruptions.class, Interruptions::new);
        final Interruptions.Mark mark = part.mark();
        interruptions.onArrival(mark);
        final Future<?> unused = part.partition
            .thenCompose(partition -> write(request, part, partition, interruptions))
            .whenComplete((offset, ex) ->
            {
                final Errors error = interruptions.onResult(
                    mark, ex == null ? Errors.NONE : topics.onFailure(part.partitionOrNull(), ex));
                if (ex == null)
                {
                    part.offset.complete(offset);
                }
                else
                {
                    part.offset.completeExceptionally(errorFor(request, error).exception(KafkaErrors.messageOf(ex)));
                }
            });
    }

    private CompletableFuture<Long> write(
        final Request<ProduceRequestData> request, final Part part, final Partition partition,
        final Interruptions interruptions)
    {
        // A producer that has given up on a request may have sent later records to another broker.
        final BooleanSupplier isAbandoned =
            () -> part.offset.isDone() || (request.data().acks() != 0 && request.session().closed().isDone());
        if (isAbandoned.getAsBoolean())
        {
            throw Errors.NETWORK_EXCEPTION.exception();
        }
        if (AtomicAppender.isTarget(partition.info().options()))
        {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception(
                "the topic is the target of an atomic appender, so Kafka clients can only read it");
        }
        final int epoch = topics.histories().of(partition.info()).check(-1).epochs().current();
        final boolean isTransactional = BatchParser.isTransactional(part.data.records());
        if (isTransactional && part.permit == null)
        {
            throw Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.exception("the request names no transactional id");
        }
        final Permit permit = isTransactional ? part.permit.join() : null;
        final LogOptions options = topics.optionsOf(partition.info());
        final Batch batch = (isTransactional ? taggedParser : parser).parse(part.data.records(), request.version(),
            TimestampLead.of(options).maxTimestampMs(leaders.latestTimeMs()),
            topics.storesBatches(partition),
            Compaction.isOn(partition.info().options()) && Compaction.removesKeys(options));
        if (isTransactional)
        {
            permit.checkLog(partition.info());
            permit.check(batch.producerId(), batch.epoch(), partition.info().id(), epoch);
        }
        checkSize(partition, part.data.records().sizeInBytes(), !batch.large().isEmpty());
        final long heapBytes = batch.heapBytes() + BATCH_OVERHEAD;
        final int count = batch.count();
        memory.take(heapBytes);
        request.session().onHeld(heapBytes);
        request.session().onProduced(count, batch.heapBytes() - (long)count * OrderedLog.ATOMIC_COMMAND_OVERHEAD);
        // A transaction is atomic in any number of entries.
        final long maxLength = isTransactional ? LongBatches.ANY_LENGTH : maxAtomicLength;
        final Submission submission = new Submission(
            partition, epoch, batch, maxLength, permit, interruptions, part.mark(), isAbandoned);
        return Futures.attempt(() -> writers.write(submission))
            .whenComplete((offset, ex) ->
            {
                request.session().onHeld(-heapBytes);
                memory.release(heapBytes);
                if (ex == null)
                {
                    traffic.onProduced(count);
                    times.onStored(partition, epoch, batch, offset);
                    partition.onAcknowledged(offset == BatchWriter.UNKNOWN_OFFSET ? 0 : offset + count);
                }
            });
    }

    /**
     * The Java producer responds to {@code MESSAGE_TOO_LARGE} by dividing the batch itself, and older versions can then
     * loop (KAFKA-8350), or return from {@code flush} too early (KAFKA-19479). Other clients know that error best.
     */
    private static Errors errorFor(final Request<?> request, final Errors error)
    {
        return error == Errors.RECORD_LIST_TOO_LARGE && !request.session().isJavaClient() ?
            Errors.MESSAGE_TOO_LARGE : error;
    }

    /**
     * Applies {@code max.message.bytes} to a batch as it was sent. The default applies only to batches with a large
     * record.
     */
    private void checkSize(final Partition partition, final int bytes, final boolean hasLargeRecord)
    {
        final int limit = topics.config(partition, MAX_MESSAGE_BYTES).map(Integer::parseInt)
            .orElse(hasLargeRecord ? defaultMaxBytes : Integer.MAX_VALUE);
        if (bytes > limit)
        {
            throw Errors.MESSAGE_TOO_LARGE.exception(
                "the batch has " + bytes + " bytes, and the topic's max.message.bytes is " + limit);
        }
    }

    private ProduceResponseData responseOf(final Request<?> request, final List<Part> parts)
    {
        final Map<String, TopicProduceResponse> byTopic = new LinkedHashMap<>();
        for (final Part part : parts)
        {
            byTopic.computeIfAbsent(part.topic, name -> new TopicProduceResponse().setName(name))
                .partitionResponses().add(responseOf(request, part));
        }
        return new ProduceResponseData().setResponses(new TopicProduceResponseCollection(byTopic.values().iterator()))
            .setThrottleTimeMs((int)Math.min(Integer.MAX_VALUE, request.session().produceDelayNs() / 1_000_000));
    }

    private PartitionProduceResponse responseOf(final Request<?> request, final Part part)
    {
        final Partition partition = part.partitionOrNull();
        final PartitionProduceResponse response =
            new PartitionProduceResponse().setIndex(part.data.index()).setBaseOffset(BatchWriter.UNKNOWN_OFFSET);
        if (partition != null)
        {
            // Without the log start offset, the Java producer would retry UNKNOWN_PRODUCER_ID forever.
            response.setLogStartOffset(Math.max(topics.histories().of(partition.info()).startOffset(),
                leaders.localStart(partition.info()) - 1));
        }
        return part.offset.handle((offset, ex) -> ex == null ?
            response.setBaseOffset(offset >= 0 || request.session().isJavaClient() ? offset : NO_OFFSETS) :
            response.setErrorCode(KafkaErrors.of(ex).code()).setErrorMessage(KafkaErrors.messageOf(ex))).join();
    }

    @Override
    public void close()
    {
        writers.close();
    }
}

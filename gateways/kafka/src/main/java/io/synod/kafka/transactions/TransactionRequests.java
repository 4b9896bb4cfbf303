// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResultCollection;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;

import io.synod.NamedLogs;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.support.Futures;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.Part;
import io.synod.topics.transactional.StoredTransaction.State;

/** Translates the requests of transactional producers and of Kafka's tools for a {@link TransactionCoordinator}. */
public record TransactionRequests(TransactionCoordinator coordinator)
{
    private static final int INIT_KNOWS_FENCED = 4;
    private static final int OTHERS_KNOW_FENCED = 2;
    private static final List<String> STATES = Stream.of(State.values()).map(TransactionRequests::nameOf).toList();
    private static final List<String> UNUSED_STATES = List.of("Dead", "PrepareEpochFence");

    public CompletableFuture<InitProducerIdResponseData> init(final Request<InitProducerIdRequestData> request)
    {
        final InitProducerIdRequestData data = request.data();
        final Sender sender =
            Sender.of(request, data.transactionalId(), data.producerId(), data.producerEpoch(), INIT_KNOWS_FENCED);
        if ((sender.producerId() == -1) != (sender.epoch() == -1))
        {
            throw Errors.INVALID_REQUEST.exception();
        }
        return coordinator.init(sender, data.transactionTimeoutMs()).thenApply(producer ->
            new InitProducerIdResponseData().setProducerId(producer.id()).setProducerEpoch(producer.epoch()));
    }

    /** Adds all partitions or none. */
    public CompletableFuture<AddPartitionsToTxnResponseData> addPartitions(
        final Request<AddPartitionsToTxnRequestData> request)
    {
        final AddPartitionsToTxnRequestData data = request.data();
        final Sender sender = Sender.of(request, data.v3AndBelowTransactionalId(), data.v3AndBelowProducerId(),
            data.v3AndBelowProducerEpoch(), OTHERS_KNOW_FENCED);
        if (data.v3AndBelowTopics().stream().mapToLong(topic -> topic.partitions().size()).sum() > NamedLogs.MAX_LOGS)
        {
            throw Errors.POLICY_VIOLATION.exception();
        }
        final Map<TopicPartition, CompletableFuture<Part>> parts = new LinkedHashMap<>();
        data.v3AndBelowTopics().forEach(topic -> topic.partitions().forEach(index -> parts.computeIfAbsent(
            new TopicPartition(topic.name(), index), key -> Futures.attempt(() -> admit(sender, key)))));
        return Futures.all(List.copyOf(parts.values())).exceptionally(ex -> null).thenCompose(all -> all != null ?
            coordinator.add(sender, all).thenApply(added -> responseOf(parts, Errors.NONE)) :
            CompletableFuture.completedFuture(responseOf(parts, Errors.OPERATION_NOT_ATTEMPTED)));
    }

    private CompletableFuture<Part> admit(final Sender sender, final TopicPartition partition)
    {
        final String topic = TopicNames.toSynod(partition.topic());
        if (!sender.session().access().mayProduce(topic))
        {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        return coordinator.admit(topic, partition.partition());
    }

    private static AddPartitionsToTxnResponseData responseOf(
        final Map<TopicPartition, CompletableFuture<Part>> parts, final Errors ifAdmitted)
    {
        final Map<String, AddPartitionsToTxnTopicResult> byTopic = new LinkedHashMap<>();
        final List<Errors> errors =
            parts.values().stream().map(part -> part.handle((admitted, ex) -> KafkaErrors.of(ex)).join()).toList();
        // The Java client aborts on OPERATION_NOT_ATTEMPTED, unless it first meets an error that it retries.
        final Errors others = errors.stream().filter(error -> error != Errors.NONE)
            .allMatch(error -> error.exception() instanceof RetriableException) && ifAdmitted != Errors.NONE ?
            Errors.COORDINATOR_LOAD_IN_PROGRESS : ifAdmitted;
        final Iterator<Errors> next = errors.iterator();
        for (final TopicPartition partition : parts.keySet())
        {
            final Errors error = next.next();
            byTopic.computeIfAbsent(partition.topic(), name -> new AddPartitionsToTxnTopicResult().setName(name))
                .resultsByPartition()
                    .add(new AddPartitionsToTxnPartitionResult().setPartitionIndex(partition.partition())
                .setPartitionErrorCode((error == Errors.NONE ? others : error).code()));
        }
        return new AddPartitionsToTxnResponseData()
            .setResultsByTopicV3AndBelow(new AddPartitionsToTxnTopicResultCollection(byTopic.values().iterator()));
    }

    public CompletableFuture<AddOffsetsToTxnResponseData> addGroup(final Request<AddOffsetsToTxnRequestData> request)
    {
        final AddOffsetsToTxnRequestData data = request.data();
        final Sender sender =
            Sender.of(request, data.transactionalId(), data.producerId(), data.producerEpoch(), OTHERS_KNOW_FENCED);
        return coordinator.addGroup(sender, data.groupId()).thenApply(added -> new AddOffsetsToTxnResponseData());
    }

    public CompletableFuture<EndTxnResponseData> end(final Request<EndTxnRequestData> request)
    {
        final EndTxnRequestData data = request.data();
        return coordinator.end(
            Sender.of(request, data.transactionalId(), data.producerId(), data.producerEpoch(), OTHERS_KNOW_FENCED),
            data.committed()).thenApply(decided -> new EndTxnResponseData());
    }

    public CompletableFuture<ListTransactionsResponseData> list(
        final Request<ListTransactionsRequestData> request, final long nowMs)
    {
        final ListTransactionsRequestData data = request.data();
        final Set<String> states = Set.copyOf(data.stateFilters());
        final Set<Long> producers = Set.copyOf(data.producerIdFilters());
        return coordinator.all().thenApply(all -> new ListTransactionsResponseData()
            .setUnknownStateFilters(data.stateFilters().stream()
            .filter(name -> !STATES.contains(name) && !UNUSED_STATES.contains(name)).toList())
            .setTransactionStates(all.stream()
            .filter(each -> request.session().access().mayTransact(each.id()))
            .filter(each -> states.isEmpty() || states.contains(stateOf(each)))
            .filter(each -> producers.isEmpty() || producers.contains(each.producer().id()))
            .filter(each -> data.durationFilter() < 0 ||
            (each.state().isOpen() && nowMs - each.sinceMs() > data.durationFilter()))
            .map(each -> new ListTransactionsResponseData.TransactionState().setTransactionalId(each.id())
            .setProducerId(each.producer().id()).setTransactionState(stateOf(each))).toList()));
    }

    private static String stateOf(final StoredTransaction transaction)
    {
        return nameOf(transaction.state());
    }

    private static String nameOf(final State state)
    {
        return switch (state)
        {
            case EMPTY -> "Empty";
            case ONGOING -> "Ongoing";
            case COMMITTING -> "PrepareCommit";
            case ABORTING -> "PrepareAbort";
            case COMMITTED -> "CompleteCommit";
            case ABORTED -> "CompleteAbort";
        };
    }

    public CompletableFuture<DescribeTransactionsResponseData> describe(
        final Request<DescribeTransactionsRequestData> request)
    {
        final Access access = request.session().access();
        return coordinator.all().thenApply(all ->
        {
            final Map<String, StoredTransaction> byId =
                all.stream().collect(Collectors.toMap(StoredTransaction::id, each -> each));
            return new DescribeTransactionsResponseData()
                .setTransactionStates(request.data().transactionalIds().stream()
                .distinct().map(id -> describe(access, id, byId.get(id))).toList());
        });
    }

    private static TransactionState describe(final Access access, final String id, final StoredTransaction found)
    {
        final TransactionState state = new TransactionState().setTransactionalId(id);
        if (!access.mayTransact(id) || found == null)
        {
            return state.setErrorCode((access.mayTransact(id) ?
                Errors.TRANSACTIONAL_ID_NOT_FOUND : Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED).code());
        }
        found.partitions().stream().filter(part -> access.mayDescribe(part.topic()))
            .collect(Collectors.groupingBy(
                Part::topic, TreeMap::new, Collectors.mapping(Part::partition, Collectors.toList())))
            .forEach((topic, partitions) -> state.topics()
            .add(new TopicData().setTopic(TopicNames.toKafka(topic).orElseThrow()).setPartitions(partitions)));
        return state.setTransactionState(stateOf(found)).setTransactionTimeoutMs(found.producer().timeoutMs())
            .setTransactionStartTimeMs(found.state().isOpen() ? found.sinceMs() : -1)
            .setProducerId(found.producer().id()).setProducerEpoch(found.producer().epoch());
    }
}

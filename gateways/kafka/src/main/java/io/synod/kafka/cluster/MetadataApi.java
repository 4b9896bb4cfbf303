// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.support.Futures;

/** Serves Metadata and DescribeCluster. Each gateway claims to be the controller, as all serve admin requests. */
public final class MetadataApi
{
    private static final int MAX_VERSION = 13;
    private static final int MAX_TOPICS = NamedLogs.MAX_LOGS;
    private static final long CREATION_SECONDS = 10;
    /** How long a list of all topics is given to other clients too. It is below the time after which they retry. */
    private static final long SHARE_NS = TimeUnit.MILLISECONDS.toNanos(80);

    /** What a list of all topics depends on, except for the partitions' leaders. */
    private record Question(MetadataRequestData request, Access access, long revision, List<Broker> brokers)
    {
    }

    private record Answer(Question question, MetadataResponseData response, long timeNs)
    {
    }

    private final Brokers brokers;
    private final Leaders leaders;
    private final TopicCache topics;
    private final Function<String, CompletableFuture<?>> creator;
    private volatile Answer lastList;

    /** {@code creator} creates a missing topic that a client asks about. It is null if auto-creation is disabled. */
    public MetadataApi(
        final Brokers brokers, final Leaders leaders, final TopicCache topics,
        final Function<String, CompletableFuture<?>> creator)
    {
        this.brokers = brokers;
        this.leaders = leaders;
        this.topics = topics;
        this.creator = creator;
    }

    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.METADATA, 0, MAX_VERSION, MetadataRequestData.class, this::metadata);
        apis.add(ApiKeys.DESCRIBE_CLUSTER, 0, 0, DescribeClusterRequestData.class, this::describeCluster);
    }

    private CompletableFuture<DescribeClusterResponseData> describeCluster(
        final Request<DescribeClusterRequestData> request)
    {
        return brokers.store().thenApply(store ->
        {
            final DescribeClusterResponseData response = new DescribeClusterResponseData()
                .setClusterId(store.clusterId().toString()).setControllerId(brokers.self().id());
            brokers.all().values().forEach(broker -> response.brokers().add(
                new DescribeClusterBroker().setBrokerId(broker.id()).setHost(broker.host()).setPort(broker.port())));
            return request.data().includeClusterAuthorizedOperations() ?
                response.setClusterAuthorizedOperations(AuthorizedOperations.onCluster(request.session().access())) :
                response;
        });
    }

    private CompletableFuture<MetadataResponseData> metadata(final Request<MetadataRequestData> request)
    {
        return brokers.store().thenCombine(topics.sync().exceptionally(ex -> null), (store, synced) -> store)
            .thenComposeAsync(store -> request.session().closed().isDone() ?
            CompletableFuture.completedFuture(null) : shared(request, store), request.session().executor());
    }

    /** Many clients list all topics at once when they start, or when a gateway has stopped. */
    private CompletableFuture<MetadataResponseData> shared(
        final Request<MetadataRequestData> request, final GatewayStore store)
    {
        if (request.data().topics() != null)
        {
            return metadata(request, store);
        }
        final Question question = new Question(
            request.data(), request.session().access(), topics.revision(), List.copyOf(brokers.all().values()));
        final Answer last = lastList;
        if (last != null && System.nanoTime() - last.timeNs < SHARE_NS && last.question.equals(question))
        {
            return CompletableFuture.completedFuture(last.response);
        }
        return metadata(request, store).thenApply(response ->
        {
            lastList = new Answer(question, response, System.nanoTime());
            return response;
        });
    }

    private CompletableFuture<MetadataResponseData> metadata(
        final Request<MetadataRequestData> request, final GatewayStore store)
    {
        return topicsOf(request, store.clusterId()).thenApply(described ->
        {
            final MetadataResponseData response = new MetadataResponseData()
                .setClusterId(store.clusterId().toString()).setControllerId(brokers.self().id());
            brokers.all().values().forEach(broker -> response.brokers().add(
                new MetadataResponseBroker().setNodeId(broker.id()).setHost(broker.host()).setPort(broker.port())));
            response.topics().addAll(described);
            final Access access = request.session().access();
            if (request.data().includeTopicAuthorizedOperations())
            {
                described.stream().filter(topic -> topic.errorCode() == 0).forEach(topic ->
                    topic.setTopicAuthorizedOperations(AuthorizedOperations.onTopic(access, topic.name())));
            }
            return request.data().includeClusterAuthorizedOperations() ?
                response.setClusterAuthorizedOperations(AuthorizedOperations.onCluster(access)) : response;
        });
    }

    private CompletableFuture<List<MetadataResponseTopic>> topicsOf(
        final Request<MetadataRequestData> request, final Uuid clusterId)
    {
        final List<MetadataRequestTopic> asked = request.data().topics();
        if (asked == null || (asked.isEmpty() && request.version() == 0))
        {
            final List<KafkaTopic> all = visible(request);
            return prepare(all.stream().flatMap(topic -> topic.partitions().stream()).toList())
                .thenApply(prepared -> all.stream().map(topic -> describeKnown(topic, clusterId)).toList());
        }
        if (asked.size() > MAX_TOPICS)
        {
            throw Errors.INVALID_REQUEST.exception("a request can name at most " + MAX_TOPICS + " topics");
        }
        if (asked.stream().anyMatch(topic -> !topic.topicId().equals(Uuid.ZERO_UUID)))
        {
            final Map<Uuid, KafkaTopic> byId = new HashMap<>();
            visible(request).forEach(topic -> byId.put(topic.id(clusterId), topic));
            return Futures.all(asked.stream().map(MetadataRequestTopic::topicId).distinct()
                .map(id -> describe(id, byId.get(id), clusterId)).toList());
        }
        return Futures.all(asked.stream().map(MetadataRequestTopic::name).distinct()
            .map(name -> Futures.attempt(() -> find(request, name)).thenCompose(topic -> describe(topic, clusterId))
            .exceptionally(ex -> new MetadataResponseTopic().setName(name).setErrorCode(errorOf(ex).code()))).toList());
    }

    /** Maps transient errors to {@code LEADER_NOT_AVAILABLE}, the only code after which all clients retry. */
    private static Errors errorOf(final Throwable failure)
    {
        final Errors error = KafkaErrors.of(failure);
        return error == Errors.REQUEST_TIMED_OUT || error == Errors.NOT_LEADER_OR_FOLLOWER ?
            Errors.LEADER_NOT_AVAILABLE : error;
    }

    private List<KafkaTopic> visible(final Request<?> request)
    {
        return topics.listCopy().stream()
            .filter(topic -> request.session().access().mayDescribe(topic.name())).toList();
    }

    private CompletableFuture<KafkaTopic> find(final Request<MetadataRequestData> request, final String kafkaName)
    {
        final String name = TopicNames.toSynod(kafkaName);
        final Access access = request.session().access();
        if (!access.mayDescribe(name))
        {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        final boolean mayCreate =
            creator != null && request.data().allowAutoTopicCreation() && access.mayAdminister(name);
        return topics.refresh(name).exceptionallyCompose(ex ->
            mayCreate && KafkaErrors.of(ex) == Errors.UNKNOWN_TOPIC_OR_PARTITION ?
            creator.apply(name).thenCompose(created -> topics.lookUp(name))
            .orTimeout(CREATION_SECONDS, TimeUnit.SECONDS) : CompletableFuture.failedFuture(ex));
    }

    /** {@code topic} is null if no topic has the id. */
    private CompletableFuture<MetadataResponseTopic> describe(
        final Uuid id, final KafkaTopic topic, final Uuid clusterId)
    {
        return topic != null ? describe(topic, clusterId) : CompletableFuture.completedFuture(
            new MetadataResponseTopic().setName(null).setTopicId(id).setErrorCode(Errors.UNKNOWN_TOPIC_ID.code()));
    }

    private CompletableFuture<MetadataResponseTopic> describe(final KafkaTopic topic, final Uuid clusterId)
    {
        return prepare(topic.partitions()).thenApply(prepared -> describeKnown(topic, clusterId));
    }

    private CompletableFuture<Void> prepare(final List<LogInfo> partitions)
    {
        final CompletableFuture<Void> known = leaders.prepare(partitions);
        return !topics.histories().beginPending(partitions) ? known : CompletableFuture.allOf(known,
            topics.histories().settle().thenCompose(settled -> topics.sync()).exceptionally(ex -> null));
    }

    private MetadataResponseTopic describeKnown(final KafkaTopic topic, final Uuid clusterId)
    {
        return new MetadataResponseTopic().setName(TopicNames.toKafka(topic.name()).orElseThrow())
            .setTopicId(topic.id(clusterId)).setPartitions(IntStream.range(0, topic.partitions().size())
            .mapToObj(index -> describe(index, topic.partitions().get(index))).toList());
    }

    /**
     * Describes a partition. Only replicas whose member runs a gateway are listed as in sync, because clients expect
     * every in-sync replica to be a broker.
     */
    private MetadataResponsePartition describe(final int index, final LogInfo log)
    {
        final History history = topics.histories().of(log);
        final int broker = history.isPending() ? Leaders.NONE : leaders.knownBrokerOf(log);
        final Map<Boolean, List<Integer>> byGateway =
            log.replicas().stream().collect(Collectors.partitioningBy(brokers.all()::containsKey));
        return new MetadataResponsePartition().setPartitionIndex(index).setLeaderId(broker)
            .setLeaderEpoch(history.epochs().current())
            .setErrorCode((broker == Leaders.NONE ? Errors.LEADER_NOT_AVAILABLE : Errors.NONE).code())
            .setReplicaNodes(log.replicas()).setIsrNodes(byGateway.get(true)).setOfflineReplicas(byGateway.get(false));
    }
}

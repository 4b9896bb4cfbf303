// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import io.synod.LogOptions;
import io.synod.kafka.cluster.Brokers;
import io.synod.kafka.cluster.KafkaTopic;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Request;
import io.synod.node.SynodNode;
import io.synod.topics.Topics;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;

/** Serves CreateTopics, DeleteTopics and CreatePartitions. */
public final class TopicsApi
{
    private static final int USE_DEFAULT = -1;
    private static final String NO_ASSIGNMENTS = "Synod places replicas itself: leave the assignments out";

    private final SynodNode node;
    private final Topics topics;
    private final Brokers brokers;
    private final TopicCache cache;
    private final TopicPolicy policy;

    public TopicsApi(final SynodNode node, final Brokers brokers, final TopicCache cache, final TopicPolicy policy)
    {
        this.node = node;
        this.brokers = brokers;
        this.cache = cache;
        this.policy = policy;
        topics = Topics.on(node.logs());
    }

    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.CREATE_TOPICS, 2, 7, CreateTopicsRequestData.class, this::createTopics);
        apis.add(ApiKeys.DELETE_TOPICS, 1, 6, DeleteTopicsRequestData.class, this::deleteTopics);
        apis.add(ApiKeys.CREATE_PARTITIONS, 0, 3, CreatePartitionsRequestData.class, this::createPartitions);
    }

    /** Returns a topic's name in Synod. Throws an exception unless the client may administer the topic. */
    static String administered(final Request<?> request, final String kafkaName)
    {
        final String name = TopicNames.toSynod(kafkaName);
        if (!request.session().access().mayAdminister(name))
        {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception("the client needs the grant administer=" + name + "/");
        }
        return name;
    }

    private CompletableFuture<CreateTopicsResponseData> createTopics(final Request<CreateTopicsRequestData> request)
    {
        return Outcome.ofEach(request.data().topics(), CreatableTopic::name, request.data().timeoutMs(),
            topic -> create(administered(request, topic.name()), topic, request.data().validateOnly()))
            .thenApply(outcomes ->
            {
                final CreateTopicsResponseData response = new CreateTopicsResponseData();
                outcomes.forEach(each -> response.topics().add(
                    Objects.requireNonNullElseGet(each.value(), CreatableTopicResult::new).setName(each.item().name())
                    .setErrorCode(each.errorCode()).setErrorMessage(each.message())));
                return response;
            });
    }

    private CompletableFuture<CreatableTopicResult> create(
        final String name, final CreatableTopic topic, final boolean validateOnly)
    {
        return node.logs().find(new TopicLogs(name).partition(0)).thenCompose(first ->
        {
            if (first.isPresent())
            {
                // The client may be repeating a creation that was interrupted. The lookup completes that creation.
                return cache.lookUp(name).handle((found, ex) -> alreadyExists(topic));
            }
            final LogOptions options = KafkaTopic.withNewId(optionsOf(topic));
            final int partitions =
                checkPartitions(topic.numPartitions() == USE_DEFAULT ? policy.partitions() : topic.numPartitions());
            if (validateOnly)
            {
                return CompletableFuture.completedFuture(resultOf(partitions, options));
            }
            return topics.create(name, partitions, options).thenCompose(created -> cache.lookUp(name))
                .thenCombine(brokers.store(), (created, store) ->
                // Another client may have created the topic at the same moment, with another id or configs.
                options.unmetBy(created.partitions().get(0).options()).isEmpty() ?
                resultOf(partitions, options).setTopicId(created.id(store.clusterId())) : alreadyExists(topic));
        });
    }

    private static CreatableTopicResult alreadyExists(final CreatableTopic topic)
    {
        throw Errors.TOPIC_ALREADY_EXISTS.exception("Topic '" + topic.name() + "' already exists.");
    }

    private LogOptions optionsOf(final CreatableTopic topic)
    {
        if (!topic.assignments().isEmpty())
        {
            throw Errors.INVALID_REPLICA_ASSIGNMENT.exception(NO_ASSIGNMENTS);
        }
        final int replicas =
            topic.replicationFactor() == USE_DEFAULT ? LogOptions.DEFAULT_REPLICAS : topic.replicationFactor();
        if (replicas < 1 || replicas > LogOptions.MAX_REPLICAS)
        {
            throw Errors.INVALID_REPLICATION_FACTOR.exception(
                "the replication factor must be from 1 to " + LogOptions.MAX_REPLICAS + ", or -1 for the default");
        }
        final LogOptions plain = LogOptions.defaults().withReplicas(replicas);
        final boolean isCompacted =
            topic.configs().stream().anyMatch(config -> TopicConfigs.asksForCompaction(config.name(), config.value()));
        final TopicConfigs configs = new TopicConfigs(policy, isCompacted ? Compaction.on(plain) : plain);
        topic.configs().forEach(config -> configs.set(TopicConfig.named(config.name()), config.value()));
        return Compaction.stored(configs.toOptions());
    }

    private static int checkPartitions(final int partitions)
    {
        if (partitions < 1 || partitions > Topics.MAX_PARTITIONS)
        {
            throw Errors.INVALID_PARTITIONS.exception(
                "the number of partitions must be from 1 to " + Topics.MAX_PARTITIONS + ", not " + partitions);
        }
        return partitions;
    }

    private CreatableTopicResult resultOf(final int partitions, final LogOptions options)
    {
        final TopicConfigs configs = new TopicConfigs(policy, options);
        return new CreatableTopicResult().setNumPartitions(partitions)
            .setReplicationFactor((short)Math.min(options.replicas(), node.members().split(",").length))
            .setConfigs(Arrays.stream(TopicConfig.values()).map(config -> new CreatableTopicConfigs()
            .setName(config.key).setValue(configs.get(config))
            .setConfigSource(ConfigsApi.sourceOf(configs, config).id())).toList());
    }

    private CompletableFuture<DeleteTopicsResponseData> deleteTopics(final Request<DeleteTopicsRequestData> request)
    {
        final List<DeleteTopicState> asked = request.data().topicNames().isEmpty() ? request.data().topics() :
            request.data().topicNames().stream().map(name -> new DeleteTopicState().setName(name)).toList();
        final CompletableFuture<List<KafkaTopic>> all = asked.stream().anyMatch(topic -> topic.name() == null) ?
            cache.listAll() : CompletableFuture.completedFuture(List.of());
        return Outcome.ofEach(asked, topic -> topic, request.data().timeoutMs(), topic -> all
            .thenCombine(brokers.store(), (listed, store) -> nameOf(request, topic, listed, store.clusterId()))
            .thenCompose(kafkaName ->
                delete(administered(request, kafkaName), topic.topicId()).thenApply(done -> kafkaName)))
            .thenApply(outcomes ->
            {
                final DeleteTopicsResponseData response = new DeleteTopicsResponseData();
                outcomes.forEach(each -> response.responses().add(new DeletableTopicResult()
                    .setName(each.value() == null ? each.item().name() : each.value())
                    .setTopicId(each.item().topicId()).setErrorCode(each.errorCode()).setErrorMessage(each.message())));
                return response;
            });
    }

    private static String nameOf(
        final Request<?> request, final DeleteTopicState topic, final List<KafkaTopic> all, final Uuid clusterId)
    {
        if ((topic.name() == null) == topic.topicId().equals(Uuid.ZERO_UUID))
        {
            throw Errors.INVALID_REQUEST.exception("give either the name or the id of a topic");
        }
        return topic.name() != null ? topic.name() : all.stream()
            .filter(each -> each.id(clusterId).equals(topic.topicId()))
            .filter(each -> request.session().access().mayDescribe(each.name())).findFirst()
            .flatMap(each -> TopicNames.toKafka(each.name())).orElseThrow(Errors.UNKNOWN_TOPIC_ID::exception);
    }

    /** An id was found in this member's copy of the catalog, so the topic may have been created again since. */
    private CompletableFuture<Void> delete(final String name, final Uuid id)
    {
        return id.equals(Uuid.ZERO_UUID) ? delete(name) : cache.lookUp(name)
            .thenCombine(brokers.store(), (current, store) -> current.id(store.clusterId()).equals(id))
            .thenCompose(isSame ->
            isSame ? delete(name) : CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_ID.exception()));
    }

    private CompletableFuture<Void> delete(final String name)
    {
        return topics.drop(name).whenComplete((done, ex) -> cache.forget(name));
    }

    private CompletableFuture<CreatePartitionsResponseData> createPartitions(
        final Request<CreatePartitionsRequestData> request)
    {
        return Outcome.ofEach(request.data().topics(), CreatePartitionsTopic::name, request.data().timeoutMs(),
            topic -> grow(request, topic)).thenApply(outcomes -> new CreatePartitionsResponseData().setResults(
            outcomes.stream().map(each -> new CreatePartitionsTopicResult().setName(each.item().name())
            .setErrorCode(each.errorCode()).setErrorMessage(each.message())).toList()));
    }

    private CompletableFuture<KafkaTopic> grow(
        final Request<CreatePartitionsRequestData> request, final CreatePartitionsTopic topic)
    {
        final String name = administered(request, topic.name());
        final Access access = request.session().access();
        if (!access.mayProduce(name) || !access.mayConsume(name))
        {
            // Require the same grants as for native clients: adding partitions also stores each consumer group's
            // starting offset for the new partitions.
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception(
                "the client needs the grant append,read,administer=" + name + "/");
        }
        return cache.lookUp(name).thenCompose(found ->
        {
            if (topic.count() <= found.partitions().size())
            {
                throw Errors.INVALID_PARTITIONS.exception("the topic already has " + found.partitions().size() +
                    " partitions, so " + topic.count() + " is not an increase");
            }
            checkPartitions(topic.count());
            if (topic.assignments() != null && !topic.assignments().isEmpty())
            {
                throw Errors.INVALID_REPLICA_ASSIGNMENT.exception(NO_ASSIGNMENTS);
            }
            return request.data().validateOnly() ? CompletableFuture.completedFuture(found) :
                topics.increasePartitions(name, topic.count()).thenCompose(grown -> cache.lookUp(name));
        });
    }
}

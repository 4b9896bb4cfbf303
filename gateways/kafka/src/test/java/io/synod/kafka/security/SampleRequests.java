// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.security;

import java.util.List;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

import io.synod.kafka.Wire;

/** A request for each row of {@code rights.txt}, for the highest version that is served. */
final class SampleRequests
{
    static final String TOPIC = "app-orders";
    static final String GROUP = "app-billing";

    private static final String TRANSACTIONAL_ID = "app-writer";
    private static final byte TOPIC_TYPE = ConfigResource.Type.TOPIC.id();
    private static final int TIMEOUT_MS = 90_000;

    private SampleRequests()
    {
    }

    static ApiMessage of(final String row)
    {
        return switch (row)
        {
            case "ApiVersions" -> new ApiVersionsRequestData().setClientSoftwareName("a").setClientSoftwareVersion("1");
            case "SaslHandshake" -> new SaslHandshakeRequestData().setMechanism(SecuredCluster.SCRAM);
            case "SaslAuthenticate" -> new SaslAuthenticateRequestData();
            case "DescribeCluster" -> new DescribeClusterRequestData();
            case "InitProducerId" -> new InitProducerIdRequestData().setTransactionalId(null);
            case "Metadata" -> new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(TOPIC)));
            case "Metadata listing" -> new MetadataRequestData().setTopics(null);
            case "ListOffsets" -> new ListOffsetsRequestData().setTopics(List.of(
                new ListOffsetsRequestData.ListOffsetsTopic().setName(TOPIC)
                .setPartitions(List.of(new ListOffsetsRequestData.ListOffsetsPartition().setTimestamp(-1)))));
            case "OffsetForLeaderEpoch" -> Wire.epochEnd(TOPIC, 0);
            case "DescribeProducers" -> describeProducers();
            case "Produce" -> produce();
            case "Fetch" -> new FetchRequestData().setTopics(List.of(new FetchRequestData.FetchTopic().setTopic(TOPIC)
                .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(1000)))));
            case "DescribeConfigs" -> describeConfigs(TOPIC_TYPE, TOPIC);
            case "DescribeConfigs broker" -> describeConfigs(ConfigResource.Type.BROKER.id(), "0");
            case "DescribeLogDirs listing" -> new DescribeLogDirsRequestData().setTopics(null);
            case "DeleteRecords" -> new DeleteRecordsRequestData().setTopics(
                List.of(new DeleteRecordsTopic().setName(TOPIC).setPartitions(List.of(new DeleteRecordsPartition()))));
            case "CreateTopics" -> createTopics();
            case "AlterConfigs" -> alterConfigs();
            case "IncrementalAlterConfigs" -> incrementalAlterConfigs();
            case "CreatePartitions" -> createPartitions();
            case "DeleteTopics" -> new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS)
                .setTopics(List.of(new DeleteTopicsRequestData.DeleteTopicState().setName(TOPIC)));
            default -> ofGroup(row);
        };
    }

    private static ApiMessage ofGroup(final String row)
    {
        return switch (row)
        {
            case "FindCoordinator" -> new FindCoordinatorRequestData().setCoordinatorKeys(List.of(GROUP));
            case "JoinGroup" -> new JoinGroupRequestData().setGroupId(GROUP).setMemberId("unknown")
                .setSessionTimeoutMs(TIMEOUT_MS).setProtocolType("consumer");
            case "SyncGroup" -> new SyncGroupRequestData().setGroupId(GROUP);
            case "Heartbeat" -> new HeartbeatRequestData().setGroupId(GROUP);
            case "LeaveGroup" -> new LeaveGroupRequestData().setGroupId(GROUP);
            case "DescribeGroups" -> new DescribeGroupsRequestData().setGroups(List.of(GROUP));
            case "ListGroups listing" -> new ListGroupsRequestData();
            case "OffsetCommit" -> new OffsetCommitRequestData().setGroupId(GROUP).setTopics(List.of(
                new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(TOPIC)
                .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition()))));
            case "OffsetFetch" -> new OffsetFetchRequestData().setGroups(List.of(
                new OffsetFetchRequestData.OffsetFetchRequestGroup().setGroupId(GROUP).setTopics(List.of(
                new OffsetFetchRequestData.OffsetFetchRequestTopics().setName(TOPIC)
                .setPartitionIndexes(List.of(0))))));
            case "OffsetDelete" -> deleteOffsets();
            case "DeleteGroups" -> new DeleteGroupsRequestData().setGroupsNames(List.of(GROUP));
            default -> ofTransaction(row);
        };
    }

    private static ApiMessage ofTransaction(final String row)
    {
        return switch (row)
        {
            case "FindCoordinator transaction" ->
                new FindCoordinatorRequestData().setKeyType((byte)1).setCoordinatorKeys(List.of(TRANSACTIONAL_ID));
            case "InitProducerId transaction" ->
                new InitProducerIdRequestData().setTransactionalId(TRANSACTIONAL_ID)
                    .setTransactionTimeoutMs(TIMEOUT_MS);
            case "AddPartitionsToTxn" -> addPartitions();
            case "AddOffsetsToTxn" ->
                new AddOffsetsToTxnRequestData().setTransactionalId(TRANSACTIONAL_ID).setGroupId(GROUP);
            case "TxnOffsetCommit" -> new TxnOffsetCommitRequestData().setTransactionalId(TRANSACTIONAL_ID)
                .setGroupId(GROUP).setTopics(List.of(new TxnOffsetCommitRequestTopic().setName(TOPIC)
                .setPartitions(List.of(new TxnOffsetCommitRequestPartition()))));
            case "Produce transaction" -> produce().setTransactionalId(TRANSACTIONAL_ID);
            case "EndTxn" -> new EndTxnRequestData().setTransactionalId(TRANSACTIONAL_ID);
            case "DescribeTransactions" ->
                new DescribeTransactionsRequestData().setTransactionalIds(List.of(TRANSACTIONAL_ID));
            case "ListTransactions listing" -> new ListTransactionsRequestData();
            default -> throw new AssertionError("add a request for the row '" + row + "'");
        };
    }

    private static ApiMessage describeProducers()
    {
        final DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics().add(
            new DescribeProducersRequestData.TopicRequest().setName(TOPIC).setPartitionIndexes(List.of(0)));
        return request;
    }

    private static ApiMessage addPartitions()
    {
        final AddPartitionsToTxnRequestData request =
            new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId(TRANSACTIONAL_ID);
        request.v3AndBelowTopics().add(new AddPartitionsToTxnTopic().setName(TOPIC).setPartitions(List.of(0)));
        return request;
    }

    static ProduceRequestData produce()
    {
        final ProduceRequestData request = new ProduceRequestData().setAcks((short)-1).setTimeoutMs(TIMEOUT_MS);
        request.topicData().add(new ProduceRequestData.TopicProduceData().setName(TOPIC).setPartitionData(List.of(
            new ProduceRequestData.PartitionProduceData()
            .setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))))));
        return request;
    }

    private static ApiMessage describeConfigs(final byte type, final String name)
    {
        return new DescribeConfigsRequestData().setResources(List.of(
            new DescribeConfigsRequestData.DescribeConfigsResource().setResourceType(type).setResourceName(name)));
    }

    private static ApiMessage createTopics()
    {
        final CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(new CreateTopicsRequestData.CreatableTopic().setName(TOPIC).setNumPartitions(1)
            .setReplicationFactor((short)1));
        return request;
    }

    private static ApiMessage alterConfigs()
    {
        final AlterConfigsRequestData.AlterConfigsResource resource =
            new AlterConfigsRequestData.AlterConfigsResource().setResourceType(TOPIC_TYPE).setResourceName(TOPIC);
        resource.configs().add(new AlterConfigsRequestData.AlterableConfig().setName("segment.ms").setValue("1"));
        final AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(resource);
        return request;
    }

    private static ApiMessage incrementalAlterConfigs()
    {
        final IncrementalAlterConfigsRequestData.AlterConfigsResource resource =
            new IncrementalAlterConfigsRequestData.AlterConfigsResource().setResourceType(TOPIC_TYPE)
            .setResourceName(TOPIC);
        resource.configs().add(
            new IncrementalAlterConfigsRequestData.AlterableConfig().setName("flush.ms").setValue("1"));
        final IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return request;
    }

    private static ApiMessage createPartitions()
    {
        final CreatePartitionsRequestData request = new CreatePartitionsRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topics().add(new CreatePartitionsRequestData.CreatePartitionsTopic().setName(TOPIC).setCount(2));
        return request;
    }

    private static ApiMessage deleteOffsets()
    {
        final OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(GROUP);
        request.topics().add(new OffsetDeleteRequestData.OffsetDeleteRequestTopic().setName(TOPIC)
            .setPartitions(List.of(new OffsetDeleteRequestData.OffsetDeleteRequestPartition())));
        return request;
    }
}

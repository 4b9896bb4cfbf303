// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.transaction.KafkaTransactionManager;

import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;
import io.synod.kafka.Wire;

/** The cases of {@link AsInKafkaTest} with transactions. Each returns what its clients have observed. */
final class TransactionCases
{
    /** A version of AddPartitionsToTxn and EndTxn that implies version 1 of the protocol. */
    private static final int VERSION = 1;

    private TransactionCases()
    {
    }

    static String delayedBatch(final Trial trial) throws Exception
    {
        trial.create(Map.of());
        begin(trial, trial.name()).close();
        try (Admin admin = trial.admin(); RawKafka raw = new RawKafka(trial.subject().port()))
        {
            final TransactionDescription producer =
                admin.describeTransactions(List.of(trial.name())).description(trial.name()).get();
            final ProduceRequestData delayed = Wire.produce(trial.name(), MemoryRecords.withTransactionalRecords(
                Compression.NONE, producer.producerId(), (short)producer.producerEpoch(), 0, RecordCases.recordOf("a")))
                .setTransactionalId(trial.name());
            addPartition(raw, trial.name(), producer);
            end(raw, trial.name(), producer, false);
            addPartition(raw, trial.name(), producer);
            raw.call(delayed, Wire.PRODUCE_VERSION, ProduceResponseData.class);
            end(raw, trial.name(), producer, true);
            awaitState(admin, trial.name(), TransactionState.COMPLETE_COMMIT);
        }
        return "the next one commits " + trial.read();
    }

    private static void addPartition(final RawKafka raw, final String name, final TransactionDescription producer)
        throws Exception
    {
        final AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
            .setV3AndBelowTransactionalId(name).setV3AndBelowProducerId(producer.producerId())
            .setV3AndBelowProducerEpoch((short)producer.producerEpoch());
        request.v3AndBelowTopics().add(new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(0)));
        KafkaCluster.await("the partition", () -> raw.call(request, VERSION, AddPartitionsToTxnResponseData.class)
            .resultsByTopicV3AndBelow().find(name).resultsByPartition().find(0).partitionErrorCode() == 0);
    }

    private static void end(
        final RawKafka raw, final String name, final TransactionDescription producer, final boolean isCommit)
        throws Exception
    {
        final EndTxnRequestData request = new EndTxnRequestData().setTransactionalId(name).setCommitted(isCommit)
            .setProducerId(producer.producerId()).setProducerEpoch((short)producer.producerEpoch());
        KafkaCluster.await("the end", () -> raw.call(request, VERSION, EndTxnResponseData.class).errorCode() == 0);
    }

    private static void awaitState(final Admin admin, final String idPrefix, final TransactionState state)
        throws Exception
    {
        KafkaCluster.await(state.toString(), () -> admin.listTransactions().all().get().stream()
            .anyMatch(each -> each.transactionalId().startsWith(idPrefix) && each.state() == state));
    }

    private static KafkaProducer<String, String> begin(final Trial trial, final String id)
    {
        final KafkaProducer<String, String> producer = trial.producer(Map.of("transactional.id", id));
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    static String rivalOffsets(final Trial trial) throws Exception
    {
        trial.create(Map.of());
        try (var first = begin(trial, "first"); var second = begin(trial, "second"); Admin admin = trial.admin();
            var group = trial.consumer(Map.of("group.id", trial.name())))
        {
            final ConsumerGroupMetadata member = group.groupMetadata();
            first.sendOffsetsToTransaction(Map.of(trial.partition(), new OffsetAndMetadata(9)), member);
            second.sendOffsetsToTransaction(Map.of(trial.partition(), new OffsetAndMetadata(5)), member);
            second.commitTransaction();
            awaitState(admin, "second", TransactionState.COMPLETE_COMMIT);
            first.commitTransaction();
            return "the group is at " + group.committed(Set.of(trial.partition())).get(trial.partition()).offset();
        }
    }

    static String searchByTime(final Trial trial) throws Exception
    {
        trial.create(Map.of("cleanup.policy", "compact"));
        try (var producer = begin(trial, trial.name()); var consumer = trial.consumer(Map.of()))
        {
            producer.send(new ProducerRecord<>(trial.name(), "a", "a")).get();
            return "it finds offset " +
                consumer.offsetsForTimes(Map.of(trial.partition(), 0L)).get(trial.partition()).offset();
        }
    }

    /** A listener copies records, and takes too long for its first attempt at the second one. */
    static String springTimeout(final Trial input) throws Exception
    {
        final Trial output = new Trial(input.subject(), input.name() + "-copies");
        input.create(Map.of());
        output.create(Map.of());
        input.send("a", "b", "c");
        final var producers = new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", input.servers(),
            "transactional.id", "spring-", "transaction.timeout.ms", 5000),
            new StringSerializer(), new StringSerializer());
        final KafkaTemplate<String, String> template = new KafkaTemplate<>(producers);
        final CompletableFuture<Void> timedOut = new CompletableFuture<>();
        final MessageListenerContainer container = listen(input, producers, record ->
        {
            template.send(output.name(), record.key(), record.value()).join();
            if (record.key().equals("b"))
            {
                timedOut.join();
            }
        });
        try (Admin admin = input.admin())
        {
            awaitState(admin, "spring-", TransactionState.COMPLETE_ABORT);
            timedOut.complete(null);
            input.send("d");
            KafkaCluster.await("the last copy", () -> output.read().contains("d"));
            return "the copies are " + output.read();
        }
        finally
        {
            timedOut.complete(null);
            container.stop();
            producers.destroy();
        }
    }

    private static MessageListenerContainer listen(
        final Trial input, final ProducerFactory<String, String> producers,
        final MessageListener<String, String> listener)
    {
        final ContainerProperties properties = new ContainerProperties(input.name());
        properties.setGroupId(input.name());
        properties.setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
        properties.setMessageListener(listener);
        final var consumers = new DefaultKafkaConsumerFactory<>(
            Map.of("bootstrap.servers", input.servers(), "auto.offset.reset", "earliest"),
            new StringDeserializer(), new StringDeserializer());
        final MessageListenerContainer container = new KafkaMessageListenerContainer<>(consumers, properties);
        container.start();
        return container;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.synod.topics.Topic;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A Spring Boot application that knows nothing of Synod. */
@Tag("kafka-apps")
@Tag("slow")
@Tag("once")
class SpringKafkaTest
{
    @EnableAutoConfiguration
    static class Shop
    {
        final BlockingQueue<String> received = new LinkedBlockingQueue<>();

        @Bean
        NewTopic orders()
        {
            return TopicBuilder.name("orders").partitions(2).build();
        }

        @RetryableTopic(attempts = "1")
        @KafkaListener(id = "billing", topics = "orders")
        void onOrder(final String order)
        {
            received.add("billed " + Integer.parseInt(order));
        }

        @DltHandler
        void onDeadLetter(final String order)
        {
            received.add("dead " + order);
        }
    }

    /** With a prefix for transactional ids, Boot runs each listener in a {@link KafkaTransactionManager}. */
    @EnableAutoConfiguration
    static class Bank
    {
        private final AtomicInteger attempts = new AtomicInteger();
        private final KafkaTemplate<String, String> template;

        Bank(final KafkaTemplate<String, String> template)
        {
            this.template = template;
        }

        @KafkaListener(id = "bank", topics = "payments")
        void onPayment(final String payment)
        {
            template.send("receipts", payment).join();
            if (attempts.incrementAndGet() == 1)
            {
                throw new IllegalStateException("the first attempt fails on purpose");
            }
        }
    }

    private static ConfigurableApplicationContext run(
        final Class<?> application, final EmbeddedKafka kafka, final String... options)
    {
        // Boot would reconfigure logging for all later tests in this JVM.
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
        return SpringApplication.run(application, Stream.concat(Stream.of(options), Stream.of(
            "--spring.kafka.bootstrap-servers=" + kafka.bootstrapServers(), "--spring.main.banner-mode=off",
            "--spring.kafka.consumer.auto-offset-reset=earliest")).toArray(String[]::new));
    }

    @Test
    void aTransactionManagerRollsBackAndCommitsRecordsWithTheirOffsets() throws Exception
    {
        try (EmbeddedKafka kafka = EmbeddedKafka.start(); ConfigurableApplicationContext context =
            run(Bank.class, kafka, "--spring.kafka.producer.transaction-id-prefix=bank-",
            "--spring.kafka.consumer.isolation-level=read-committed");
            var receipts = new KafkaConsumer<>(Map.of("bootstrap.servers", kafka.bootstrapServers(), "group.id", "bank",
            "isolation.level", "read_committed", "auto.offset.reset", "earliest", "enable.auto.commit", "false"),
            new StringDeserializer(), new StringDeserializer()))
        {
            final KafkaTemplate<String, String> template = context.getBean(Bank.class).template;
            final var transactions = new TransactionTemplate(context.getBean(KafkaTransactionManager.class));
            transactions.executeWithoutResult(status ->
            {
                template.send("payments", "forged").join();
                status.setRollbackOnly();
            });
            final RecordMetadata last = transactions.execute(status ->
            {
                template.send("payments", "first").join();
                return template.send("payments", "second").join().getRecordMetadata();
            });

            receipts.assign(List.of(new TopicPartition("receipts", 0)));
            assertEquals(List.of("first", "second"),
                KafkaCluster.poll(receipts, 2).stream().map(ConsumerRecord::value).toList());
            final TopicPartition payments = new TopicPartition("payments", 0);
            assertTrue(receipts.committed(Set.of(payments)).get(payments).offset() > last.offset());
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.HOURS)
    void eachRecordIsRelayedOnceWhileMembersAndInstancesAreKilledAndPaused(@TempDir final Path directory)
        throws Exception
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "waits for the clients' default timeouts: only in long form");
        try (FaultRounds cluster = new FaultRounds(directory, SpringRelay.class, SpringRelay.GROUP);
            PaymentTally tally = new PaymentTally(cluster.servers, cluster::requireNoFailure))
        {
            cluster.run(tally::awaitProgress);
            System.out.println(tally.awaitAll() + " payments have one receipt each");
        }
    }

    @Test
    void createsTopicsListensAndUsesADeadLetterTopic() throws Exception
    {
        try (EmbeddedKafka kafka = EmbeddedKafka.start();
            ConfigurableApplicationContext context = run(Shop.class, kafka))
        {
            @SuppressWarnings("unchecked")
            final KafkaTemplate<String, String> template = context.getBean(KafkaTemplate.class);
            template.send("orders", "ann", "seven").get();
            template.send("orders", "ann", "7").get();

            final BlockingQueue<String> received = context.getBean(Shop.class).received;
            assertEquals(
                List.of("billed 7", "dead seven"), Stream.of(received.take(), received.take()).sorted().toList());
            final Topic orders = Topics.on(kafka.node().logs()).open("orders").get();
            assertEquals(2, orders.partitions());
            KafkaCluster.await("the commit", () -> orders.groups().stream()
                .anyMatch(group -> group.group().equals("billing") && group.lag() == 0));
        }
    }
}

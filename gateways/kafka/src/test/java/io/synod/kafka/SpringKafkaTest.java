// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

import io.synod.topics.Topic;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A Spring Boot application that knows nothing of Synod. */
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

    @Test
    void createsTopicsListensAndUsesADeadLetterTopic() throws Exception
    {
        // Boot would reconfigure logging for all later tests in this JVM.
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
        try (EmbeddedKafka kafka = EmbeddedKafka.start(); ConfigurableApplicationContext context =
            SpringApplication.run(Shop.class, "--spring.kafka.bootstrap-servers=" + kafka.bootstrapServers(),
            "--spring.kafka.consumer.auto-offset-reset=earliest", "--spring.main.banner-mode=off"))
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

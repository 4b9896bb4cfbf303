// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.utils.Utils;

import io.synod.fuzz.FuzzTarget;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Fuzzes the subscriptions and assignments in the requests of a consumer group. The coordinator never throws, and must
 * find the same topics and partitions in a payload as Kafka's consumer does.
 */
class ConsumerPayloadsFuzzTest extends FuzzTarget
{
    @Override
    protected List<byte[]> seeds()
    {
        final List<TopicPartition> partitions =
            List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 3), new TopicPartition("bills", 1));
        final List<byte[]> seeds = new ArrayList<>();
        for (short version = 0; version <= 3; version++)
        {
            seeds.add(Utils.toArray(ConsumerProtocol.serializeSubscription(
                new Subscription(List.of("orders", "bills"), ByteBuffer.allocate(2), partitions), version)));
            seeds.add(Utils.toArray(ConsumerProtocol.serializeAssignment(new Assignment(partitions), version)));
        }
        return seeds;
    }

    @Override
    protected boolean accepts(final byte[] input)
    {
        final List<String> topics = ConsumerPayloads.topicsOf(ConsumerPayloads.TYPE, input);
        final Set<TopicPartition> partitions = new HashSet<>();
        ConsumerPayloads.partitionsOf(input).forEach(
            (topic, indexes) -> indexes.forEach(index -> partitions.add(new TopicPartition(topic, index))));

        final Optional<Subscription> subscription = read(ConsumerProtocol::deserializeSubscription, input);
        final Optional<Assignment> assignment = read(ConsumerProtocol::deserializeAssignment, input);
        subscription.ifPresent(expected -> assertEquals(expected.topics(), topics));
        assignment.ifPresent(expected -> assertEquals(Set.copyOf(expected.partitions()), partitions));
        return subscription.isPresent() || assignment.isPresent();
    }

    private static <T> Optional<T> read(final Function<ByteBuffer, T> kafka, final byte[] input)
    {
        try
        {
            return Optional.of(kafka.apply(ByteBuffer.wrap(input)));
        }
        catch (final SchemaException ex)
        {
            return Optional.empty();
        }
    }
}

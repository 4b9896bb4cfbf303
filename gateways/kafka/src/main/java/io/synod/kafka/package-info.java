// SPDX-License-Identifier: Apache-2.0
/**
 * Lets Kafka clients use Synod's topics. {@link io.synod.kafka.KafkaGateway} serves them from a member, and
 * {@link io.synod.kafka.EmbeddedKafka} starts a member with a gateway for a test.
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link EmbeddedKafka}, {@link KafkaGatewayConfig}</dd>
 * <dt>Advanced</dt>
 * <dd>{@link KafkaGateway}</dd>
 * </dl>
 * May import: the packages below this one, {@code io.synod}, {@code io.synod.node} and {@code io.synod.topics}.
 */
package io.synod.kafka;

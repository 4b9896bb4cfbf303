// SPDX-License-Identifier: Apache-2.0
/**
 * Synod behind its Kafka gateway, with the same clients as Kafka.
 *
 * <p>May import: {@code io.synod.bench.kafka}, {@code io.synod.bench.synod}, {@code io.synod.bench.system},
 * {@code io.synod.kafka}, {@code io.synod.node} and Kafka's clients.
 */
package io.synod.bench.kafkagateway;

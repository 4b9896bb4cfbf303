// SPDX-License-Identifier: Apache-2.0
/**
 * The cluster as Kafka clients see it: brokers, topics, and the broker that serves each partition.
 *
 * <p>May import: {@code io.synod.kafka.protocol}, {@code io.synod.kafka.upgrade}, {@code io.synod}, {@code
 * io.synod.node}, {@code io.synod.store}, {@code io.synod.spi}, {@code io.synod.topics} and Kafka's classes.
 */
@Internal
package io.synod.kafka.cluster;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * Kafka's requests that create, describe, alter and delete topics.
 *
 * <p>May import: {@code io.synod.kafka.cluster}, {@code io.synod.kafka.protocol}, {@code io.synod},
 * {@code io.synod.node}, {@code io.synod.topics} and Kafka's classes.
 */
@Internal
package io.synod.kafka.admin;

import io.synod.annotation.Internal;

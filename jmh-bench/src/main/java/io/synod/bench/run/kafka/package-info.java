// SPDX-License-Identifier: Apache-2.0

/**
 * The commands that measure Kafka and the Kafka gateway with Kafka's own clients.
 *
 * <p>May import {@code run.harness}, and the packages of this module outside {@code run}.
 */
package io.synod.bench.run.kafka;

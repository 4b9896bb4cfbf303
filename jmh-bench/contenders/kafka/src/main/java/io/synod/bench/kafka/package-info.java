// SPDX-License-Identifier: Apache-2.0
/**
 * Runs Kafka for comparison in {@code synod bench compare}, {@code kafka} and {@code topic}.
 *
 * <p>May import {@code io.synod.bench.load} and {@code io.synod.bench.system}.
 */
package io.synod.bench.kafka;

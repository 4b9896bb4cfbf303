// SPDX-License-Identifier: Apache-2.0
/**
 * Runs Kafka for comparison in {@code synod bench topic}.
 *
 * <p>May import {@code io.synod.bench.system}.
 */
package io.synod.bench.kafka;

// SPDX-License-Identifier: Apache-2.0
/**
 * Runs NATS JetStream for comparison in {@code synod bench compare} and {@code topic}.
 *
 * <p>May import {@code io.synod.bench.system}.
 */
package io.synod.bench.nats;

// SPDX-License-Identifier: Apache-2.0
/**
 * NATS JetStream as a contender of {@code synod bench topic}.
 *
 * <p>May import {@code io.synod.bench.system}.
 */
package io.synod.bench.nats;

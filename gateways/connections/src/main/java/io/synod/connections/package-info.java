// SPDX-License-Identifier: Apache-2.0
/**
 * I/O threads, TLS and the rule for anonymous clients, shared by the gateways.
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link PemFiles}</dd>
 * </dl>
 * May import: Netty, and {@code io.synod.protocol} for configuration errors.
 */
package io.synod.connections;

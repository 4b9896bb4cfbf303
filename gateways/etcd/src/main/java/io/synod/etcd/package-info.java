// SPDX-License-Identifier: Apache-2.0
/**
 * Translates etcd's gRPC protocol into operations on a {@link io.synod.store.Store}.
 *
 * <pre>
 *   EtcdGateway --&gt; KvService, LeaseService ...     one class per etcd service
 *                     --&gt; RequestRules              request validation
 *                     --&gt; OpTranslator, Ranges      requests to store operations
 *                     --&gt; TxnAnswer, Answers        results to responses; EtcdError maps errors
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link EtcdGateway}, {@link GatewayConfig}, {@link Tls}</dd>
 * </dl>
 * May import: {@code io.synod}, {@code io.synod.node}, {@code io.synod.store}, gRPC and etcd's messages.
 */
package io.synod.etcd;

// SPDX-License-Identifier: Apache-2.0
/**
 * Serves ZooKeeper clients from a {@link io.synod.tree.TreeMachine}: the protocol, sessions and watches. One thread
 * handles all connections. It receives the updates of the local tree (<em>steps</em>) in order, and answers reads from
 * the tree as of the last step.
 *
 * <pre>
 *   ZooKeeperGateway --&gt; ConnectionHandler --frames--&gt; Connection     a client: its requests, in their order
 *   Connection --changes--&gt; TreeChannel --&gt; the log --&gt; TreeMachine --steps--&gt; TreeChannel
 *              --reads--&gt; ReadRequests --&gt; the tree
 *   TreeChannel --&gt; Watches --events--&gt; Connection
 *   FourLetterWords, AdminServer --&gt; Reports --&gt; Clients, ServerFacts      what operators see
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link GatewayConfig}, {@link ZooKeeperGateway}</dd>
 * </dl>
 * May import: {@code io.synod}, {@code io.synod.node}, {@code io.synod.spi}, {@code io.synod.machines},
 * {@code io.synod.store}, {@code io.synod.tree}, {@code io.synod.zookeeper.oldformats} and Netty.
 */
package io.synod.zookeeper;

// SPDX-License-Identifier: Apache-2.0
/**
 * A tree of nodes with ZooKeeper's rules, as a state machine: versions, sequential nodes, ephemeral nodes and sessions,
 * ACLs and multi operations. It knows nothing of connections: the ZooKeeper gateway receives each applied update, and
 * reads immutable views.
 *
 * <pre>
 *   TreeRequest --&gt; the log --&gt; TreeMachine --&gt; OpRunner --&gt; Tree --&gt; KeyTree of Znodes
 *                                           --&gt; Sessions
 *                                           --Applied--&gt; TreeFollower       views, results and changes, in order
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link TreeMachine}</dd>
 * </dl>
 * May import: {@code io.synod}, {@code io.synod.store.engine}, {@code io.synod.machines.oldformats} and
 * {@code io.synod.machines.upgrade}, nothing else of Synod.
 */
package io.synod.tree;

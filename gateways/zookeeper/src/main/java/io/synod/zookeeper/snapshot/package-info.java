// SPDX-License-Identifier: Apache-2.0
/**
 * Reads the files of a stopped ZooKeeper: a snapshot, and the transactions after it.
 *
 * <pre>
 *   DataDirectory --&gt; SnapshotFile --&gt; SourceTree     the nodes, while some of them were changing
 *                 --&gt; LogFile --&gt; Transaction --&gt; SourceTree     makes the tree what it was at the end
 * </pre>
 *
 * May import: {@code io.synod.tree}, nothing else of Synod.
 */
@Internal
package io.synod.zookeeper.snapshot;

import io.synod.annotation.Internal;

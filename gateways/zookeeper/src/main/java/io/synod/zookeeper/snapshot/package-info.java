// SPDX-License-Identifier: Apache-2.0
/**
 * Reads the files of a stopped ZooKeeper: a snapshot, and the transactions after it.
 *
 * <pre>
 *   DataDirectory --&gt; SnapshotFile --&gt; SourceTree     loads the fuzzy snapshot
 *                 --&gt; LogFile --&gt; Transaction --&gt; SourceTree     replays the transactions after it
 * </pre>
 *
 * May import: {@code io.synod.tree}, nothing else of Synod.
 */
@Internal
package io.synod.zookeeper.snapshot;

import io.synod.annotation.Internal;

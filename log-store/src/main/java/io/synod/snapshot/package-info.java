// SPDX-License-Identifier: Apache-2.0
/**
 * The files of snapshots: written whole or not at all, checked piece by piece, received from peers, and continued after
 * a break.
 *
 * <pre>
 *   SnapshotStore ----&gt; SnapshotWriter, IncomingSnapshot ----&gt; GrowingFile ---+
 *        |                                                                    |
 *        +------------&gt; SnapshotReader ---------------------------------------+----&gt; SnapshotStorage: a directory
 *
 *   bytes    SnapshotFormat  SectionTable;  PartCheck checks them, for all who read or receive
 * </pre>
 *
 * May import: journal.
 */
@Internal
package io.synod.snapshot;

import io.synod.annotation.Internal;

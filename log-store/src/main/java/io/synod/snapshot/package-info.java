// SPDX-License-Identifier: Apache-2.0
/**
 * Snapshot files, which are written atomically, verified piece by piece, and received from peers in resumable
 * transfers.
 *
 * <pre>
 *   SnapshotStore ----&gt; SnapshotWriter, IncomingSnapshot ----&gt; GrowingFile ---+
 *        |                                                                    |
 *        +------------&gt; SnapshotReader ---------------------------------------+----&gt; SnapshotStorage: a directory
 *
 *   SnapshotFormat and SectionTable define the file layout. PartCheck verifies a file that is read or received.
 *   SnapshotCatalog lists the valid and the damaged snapshots. SnapshotScan looks for damage in the background.
 *   FilePool has the files that are attached to snapshots. NewFiles, IncomingFiles and StoredFiles write, receive and
 *   read them, and a FileTable lists those of one snapshot.
 * </pre>
 * May import: journal, support.
 */
@Internal
package io.synod.snapshot;

import io.synod.annotation.Internal;

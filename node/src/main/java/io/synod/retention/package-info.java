// SPDX-License-Identifier: Apache-2.0
/**
 * Log retention: takes snapshots, truncates the log up to them, sends snapshots to members that need truncated slots,
 * and sends backups to clients. It has no threads, sockets or clocks, so the simulator runs it.
 *
 * <pre>
 *   replica thread                                        another thread, which may block on the disk
 *   RetentionManager --- SnapshotTaker --- a snapshot is due ---&gt; SnapshotJob ------\
 *        \------- SnapshotFetch --- SnapshotMailbox -----&gt; SnapshotTransfer ---&gt; SnapshotStore
 *                                                          BackupSender ------/
 * </pre>
 *
 * May import: clock, machine, feed, io.synod's interfaces, io.synod.snapshot, io.synod.backup, transport, and the core.
 */
@Internal
package io.synod.retention;

import io.synod.annotation.Internal;

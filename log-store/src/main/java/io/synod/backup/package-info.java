// SPDX-License-Identifier: Apache-2.0
/**
 * A backup: one file with a snapshot and the decided entries of a log, and the new members that are made of it.
 *
 * <pre>
 *   at a member    BackupSource: the bytes of the file, piece by piece
 *   at a client    BackupWriter ----&gt; BackupOutput: a file, written whole or not at all, or a pipe
 *   later          BackupReader ----&gt; Restore: the directory of a new member; RestoreMark: whether it is whole
 *
 *   bytes          BackupFormat;  BackupCheck checks them, for all who read or receive
 * </pre>
 *
 * May import: snapshot, journal, role, port, protocol.
 */
@Internal
package io.synod.backup;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * Writes and reads backup files, and restores new members from them. A backup contains a log's snapshot and its decided
 * entries.
 *
 * <pre>
 *   at a member    BackupSource: the bytes of the file, piece by piece
 *   at a client    BackupWriter ----&gt; BackupOutput: a file, written atomically, or a pipe
 *   later          BackupReader ----&gt; Restore: the directory of a new member; RestoreMark: whether it is complete
 *
 *   bytes          BackupFormat;  BackupCheck verifies them on reading and receiving
 * </pre>
 * May import: snapshot, journal, role, port, protocol.
 */
@Internal
package io.synod.backup;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * Writes and reads backup files, and restores new members from them. A backup contains a log's snapshot and its decided
 * entries.
 *
 * <pre>
 *   a member serves    BackupSource produces the bytes of the file, piece by piece
 *   a client stores    BackupWriter ----&gt; BackupOutput: a file, written atomically, or a pipe
 *   a restore reads    BackupReader ----&gt; Restore creates a member's directory; RestoreMark marks it complete
 *   the file format    BackupFormat defines it; BackupCheck verifies it for BackupWriter and BackupReader
 * </pre>
 * May import: snapshot, journal, oldformats, role, port, protocol.
 */
@Internal
package io.synod.backup;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;

import io.synod.backup.BackupWriter;

/** Receives the copies of the logs of a backup, one after the other. */
@FunctionalInterface
interface SetOutput
{
    /** Begins the copy of a log. The caller closes the writer. Only a finished copy is part of the backup. */
    BackupWriter open(int id) throws IOException;
}

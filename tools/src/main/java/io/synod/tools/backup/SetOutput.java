// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;

import io.synod.backup.BackupWriter;

/** Receives the copies of the logs of a backup, one after the other. */
@FunctionalInterface
interface SetOutput
{
    /**
     * Begins the copy of a log, which the caller must close. The copy is part of the backup only if its writer is
     * finished.
     */
    BackupWriter open(int id) throws IOException;
}

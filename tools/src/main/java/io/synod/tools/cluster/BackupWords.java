// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;

import io.synod.backup.BackupSummary;
import io.synod.diagnosis.StatusWords;

/** Says what a backup holds, or why it cannot be read or written. */
final class BackupWords
{
    private BackupWords()
    {
    }

    static String describe(final BackupSummary backup)
    {
        final String taken = " of " + Instant.ofEpochMilli(backup.head().writtenMs()) + ", " +
            StatusWords.bytes(backup.length());
        if (backup.lastSequence() == 0)
        {
            return "a log without commands" + taken;
        }
        final String range = backup.firstSequence() > backup.lastSequence() ?
            "a snapshot that covers all commands up to " + StatusWords.number(backup.lastSequence()) :
            "commands " + StatusWords.number(backup.firstSequence()) + " to " +
                StatusWords.number(backup.lastSequence());
        return range + taken + ". It can be restored through any command from " +
            StatusWords.number(backup.lowestThrough()) + " on";
    }

    /** The messages of the first two exceptions are only the name of a file. */
    static String reasonOf(final IOException problem)
    {
        if (problem instanceof AccessDeniedException)
        {
            return "user " + System.getProperty("user.name") + " has no permission for " + problem.getMessage();
        }
        return problem instanceof NoSuchFileException ? "there is no " + problem.getMessage() : problem.getMessage();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** Sends a backup to one client, on its subscription stream. */
@FunctionalInterface
@Internal
public interface BackupOutbox
{
    /**
     * Sends the next bytes of a backup, possibly none, with their position in the file. {@code refusal} is normally 0.
     * If no more bytes will be sent, it is the reason, from {@link Refusals}.
     */
    boolean sendBackupPart(long backupId, long position, int refusal, DirectBuffer buffer, int offset, int length);

    /** Whether the client runs 1.1.0, which refuses a backup in the newest format. */
    default boolean isOfPreviousRelease()
    {
        return false;
    }
}

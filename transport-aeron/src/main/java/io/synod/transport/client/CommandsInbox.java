// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** Takes at the client what {@link CommandsOutbox} has sent. */
@Internal
public interface CommandsInbox
{
    /**
     * Takes a part of an entry. Entries come in the order of the log, and their parts in order too, unless some are
     * lost. Returns false if there is no room now: the same frame must be passed again later.
     */
    boolean onCommands(int memberId, long subscriptionId, CommandsPart part);

    /** A subscription has nothing to send now, or has ended, as in {@link CommandsOutbox#sendFeedState}. */
    void onFeedState(int memberId, long subscriptionId, long nextSequence, int refusal);

    /** The next bytes of a backup, as in {@link BackupOutbox#sendBackupPart}; valid only during the call. */
    default void onBackupPart(
        final int memberId,
        final long backupId,
        final long position,
        final int refusal,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        // Only for clients that ask for backups.
    }

    /** A part of an entry. Reused: valid only during the call. */
    interface CommandsPart
    {
        long firstSequence();

        long timeNs();

        int commandCount();

        int totalLength();

        int partOffset();

        DirectBuffer buffer();

        int offset();

        int length();
    }
}

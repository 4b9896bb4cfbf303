// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** Receives, on the client, what {@link CommandsOutbox} sends. */
@Internal
public interface CommandsInbox
{
    /**
     * Called with a part of an entry. Entries and their parts arrive in log order, but some may be lost. Returns false
     * if there is no capacity now; the same frame must then be passed again later.
     */
    boolean onCommands(int memberId, long subscriptionId, CommandsPart part);

    /** Called when a frame was dropped, because too many declined frames wait before it. */
    default void onOverflow()
    {
        // Only a stream that several inboxes share drops frames.
    }

    /** Called when a subscription is idle or has ended; see {@link CommandsOutbox#sendFeedState}. */
    void onFeedState(int memberId, long subscriptionId, long nextSequence, int refusal);

    /** Called with the next bytes of a backup, valid only during the call; see {@link BackupOutbox#sendBackupPart}. */
    default void onBackupPart(
        final int memberId,
        final long backupId,
        final long position,
        final int refusal,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        // Only clients that request backups override this.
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

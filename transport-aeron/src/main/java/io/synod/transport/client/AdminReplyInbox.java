// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** Receives members' responses to administrative requests, as {@link ReplyInbox} does for all other requests. */
@Internal
public interface AdminReplyInbox
{
    /** For a client that sends no administrative requests. */
    AdminReplyInbox NONE = new AdminReplyInbox()
    {
    };

    default void onMemberList(final int memberId, final long nonce, final String members)
    {
        // Ignored by default.
    }

    default void onLogStatus(final int memberId, final long nonce, final LogStatus status)
    {
        // Ignored by default.
    }

    default void onKeyStatus(final int memberId, final long nonce, final KeyStatus status)
    {
        // Ignored by default.
    }

    default void onNamedLogsStatus(final int memberId, final long nonce, final NamedLogsStatus status)
    {
        // Ignored by default.
    }

    default void onPlacementStatus(final int memberId, final long nonce, final PlacementStatus status)
    {
        // Ignored by default.
    }

    default void onLinkStatus(final int memberId, final long nonce, final LinkStatus status)
    {
        // Ignored by default.
    }

    default void onAlarm(final int memberId, final long nonce, final Alarm alarm)
    {
        // Ignored by default.
    }

    default void onStartFound(final int memberId, final long nonce, final StartFound found)
    {
        // Ignored by default.
    }

    default void onSnapshotTaken(final int memberId, final long nonce, final SnapshotAnswer answer)
    {
        // Ignored by default.
    }

    default void onSavedPosition(
        final int memberId, final long nonce, final SavedPosition position, final long result)
    {
        // Ignored by default.
    }

    default void onStatus(final int memberId, final long nonce, final MemberStatus status)
    {
        // Ignored by default.
    }

    /** Members of earlier releases respond before the change is decided, and send nothing when it is. */
    default void onMemberChanged(
        final int memberId, final long nonce, final long result, final boolean isDecided)
    {
        // Ignored by default.
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * Receives members' responses to administrative requests, as {@link ReplyInbox} does for all other requests. By
 * default, each response is ignored.
 */
@Internal
public interface AdminReplyInbox
{
    /** An inbox that ignores everything, for a client that sends no administrative requests. */
    AdminReplyInbox NONE = new AdminReplyInbox()
    {
    };

    default void onMemberList(final int memberId, final long nonce, final String members)
    {
    }

    default void onLogStatus(final int memberId, final long nonce, final LogStatus status)
    {
    }

    default void onKeyStatus(final int memberId, final long nonce, final KeyStatus status)
    {
    }

    default void onNamedLogsStatus(final int memberId, final long nonce, final NamedLogsStatus status)
    {
    }

    default void onPlacementStatus(final int memberId, final long nonce, final PlacementStatus status)
    {
    }

    default void onVersionStatus(
        final int memberId, final long nonce, final MachineVersion version, final VersionDetails details)
    {
    }

    default void onLinkStatus(final int memberId, final long nonce, final LinkStatus status)
    {
    }

    default void onAlarm(final int memberId, final long nonce, final Alarm alarm)
    {
    }

    default void onStartFound(final int memberId, final long nonce, final StartFound found)
    {
    }

    default void onSnapshotTaken(final int memberId, final long nonce, final SnapshotAnswer answer)
    {
    }

    default void onSavedPosition(
        final int memberId, final long nonce, final SavedPosition position, final long result)
    {
    }

    default void onStatus(final int memberId, final long nonce, final MemberStatus status)
    {
    }

    /** Called with the slot in which a membership change was decided, or a code of {@code Proposal}. */
    default void onMemberChanged(final int memberId, final long nonce, final long result)
    {
    }

    default void onSkipStatus(final int memberId, final long nonce, final SkipStatus status)
    {
    }
}

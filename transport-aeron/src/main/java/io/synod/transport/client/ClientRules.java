// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.transport.FieldRules;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/** Checks numbers in received messages of the client schema. */
final class ClientRules
{
    /** The lowest code of {@link Proposal}. */
    static final long MIN_CODE = Proposal.OTHER_READER;

    private static final int FLUSHED = 1;
    private static final int WRITTEN = 2;

    private ClientRules()
    {
    }

    /** Whether a number can be a sequence or a session, request or subscription id. All have the range of a slot. */
    static boolean isId(final long id)
    {
        return FieldRules.isSlot(id);
    }

    static boolean isIdOrNone(final long id)
    {
        return FieldRules.isSlotOrNone(id);
    }

    static FrameError checkRequest(final long sessionId, final long requestId)
    {
        if (!isId(sessionId))
        {
            return FrameError.SESSION;
        }
        return isId(requestId) ? FrameError.NONE : FrameError.REQUEST_ID;
    }

    /** Whether a number is one of the refusal codes in {@link Proposal}. */
    static boolean isCode(final long result)
    {
        return result < 0 && result >= MIN_CODE;
    }

    static boolean isFlag(final int flag)
    {
        return flag == 0 || flag == 1;
    }

    static boolean isDurability(final int durability)
    {
        return durability == FLUSHED || durability == WRITTEN;
    }

    static boolean isRefusal(final int refusal)
    {
        return refusal >= Refusals.NONE && refusal <= Refusals.TRUNCATED;
    }

    static boolean isFeedRefusal(final int refusal)
    {
        return isRefusal(refusal) || refusal == Refusals.DAMAGED;
    }

    static boolean isBackupRefusal(final int refusal)
    {
        return refusal == Refusals.NONE || refusal == Refusals.UNREADABLE || refusal == Refusals.BACKUP_LIMIT;
    }

    static boolean isSessionEnd(final int reason)
    {
        return reason >= SessionEnd.CLOSED && reason <= SessionEnd.TOO_LONG;
    }

    static boolean isRole(final int role)
    {
        return role >= Role.FOLLOWER.ordinal() && role <= Role.LEADER.ordinal();
    }

    /** Whether bytes are the name of a subscription. */
    static boolean isName(final DirectBuffer buffer, final int offset, final int length)
    {
        return length > 0 && length <= SubscriptionDescriptor.MAX_NAME_LENGTH && isAscii(buffer, offset, length) &&
            buffer.getStringWithoutLengthAscii(offset, length).indexOf(' ') < 0;
    }

    static boolean hasNameBody(final FrameLayout frame)
    {
        return isName(frame.buffer(), frame.bodyOffset(), frame.bodyLength());
    }

    static boolean hasAsciiBody(final FrameLayout frame)
    {
        return isAscii(frame.buffer(), frame.bodyOffset(), frame.bodyLength());
    }

    /** Whether a character is printable ASCII, as required in an Aeron channel URI. */
    static boolean isAscii(final int character)
    {
        return character >= ' ' && character <= '~';
    }

    static boolean isAscii(final DirectBuffer buffer, final int offset, final int length)
    {
        for (int i = 0; i < length; i++)
        {
            if (!isAscii(buffer.getByte(offset + i)))
            {
                return false;
            }
        }
        return true;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.Slot;
import io.synod.protocol.VersionDescriptor;

/** Validates the numeric fields of received messages before the protocol core sees them. */
public final class FieldRules
{
    /** Greatest slot and greatest sequence. Small enough that adding a length or a count cannot overflow. */
    public static final long MAX_SLOT = 1L << 62;

    private FieldRules()
    {
    }

    /** Rejects a configured value unless the condition is true. */
    public static void require(final boolean condition, final String option, final long value, final String limit)
    {
        if (!condition)
        {
            throw new ConfigException("transport." + option + "=" + value + " " + limit);
        }
    }

    public static boolean isSlot(final long slot)
    {
        return slot >= Slot.FIRST && slot <= MAX_SLOT;
    }

    /** Whether a number is a slot or {@link Slot#NONE}. For example, an empty log's last decided slot is NONE. */
    public static boolean isSlotOrNone(final long slot)
    {
        return slot >= Slot.NONE && slot <= MAX_SLOT;
    }

    public static boolean isMemberId(final int memberId)
    {
        return memberId >= 0 && memberId <= Ballot.MAX_MEMBER_ID;
    }

    /** Whether a number is a version of a state machine, including 0. */
    public static boolean isMachineVersion(final int version)
    {
        return version >= 0 && version <= VersionDescriptor.MAX_VERSION;
    }

    public static boolean isBallotOrNone(final long ballot)
    {
        return ballot == Ballot.NONE || Ballot.isValid(ballot);
    }

    /** Checks that a ballot is valid and belongs to the given member. */
    public static FrameError checkOwned(final long ballot, final int memberId)
    {
        if (!Ballot.isValid(ballot))
        {
            return FrameError.BALLOT;
        }
        return Ballot.memberId(ballot) == memberId ? FrameError.NONE : FrameError.BALLOT_OWNER;
    }

    /** Checks that a value's first ballot is valid, and not above the {@code ballot} at which it is accepted. */
    static FrameError checkOrigin(final long ballot, final long originBallot)
    {
        if (!Ballot.isValid(originBallot))
        {
            return FrameError.BALLOT;
        }
        return originBallot <= ballot ? FrameError.NONE : FrameError.BALLOT_ORDER;
    }

    /**
     * Checks the slot fields of an accept: all must be in range, and the slot must not precede {@code chainFrom}, where
     * the run of consecutive slots at this ballot begins.
     */
    static FrameError checkAcceptSlots(final long slot, final long chainFrom, final long recoveryEnd,
        final long decidedThrough)
    {
        if (!isSlot(slot) || !isSlot(chainFrom) || !isSlotOrNone(recoveryEnd) || !isSlotOrNone(decidedThrough))
        {
            return FrameError.SLOT;
        }
        return chainFrom <= slot ? FrameError.NONE : FrameError.SLOT_ORDER;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.codecs.client.StatusDecoder;
import io.synod.transport.FieldRules;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/** Reads the status of a member. Each status is a new object, so that the receiver may keep it. */
final class StatusReader
{
    private final StatusDecoder decoder = new StatusDecoder();

    /** Validates a status and passes it to the inbox. The caller has checked its layout and its number of members. */
    FrameError read(final FrameLayout frame, final int memberId, final AdminReplyInbox inbox)
    {
        decoder.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final FrameError log = checkLog();
        if (log != FrameError.NONE)
        {
            return log;
        }
        if (decoder.tailPosition() < 0 || decoder.durablePosition() < 0 || decoder.campaigns() < 0 ||
            decoder.commands() < 0 || decoder.refusedFrames() < 0 || decoder.sessions() < 0 ||
            decoder.connections() < 0 || decoder.subscriptions() < 0 || decoder.faultySlots() < 0)
        {
            return FrameError.RANGE;
        }
        final MemberStatus status = new MemberStatus();
        copyFields(status);
        final FrameError members = readMembers(status);
        if (members == FrameError.NONE)
        {
            inbox.onStatus(memberId, decoder.nonce(), status);
        }
        return members;
    }

    private FrameError checkLog()
    {
        if (!ClientRules.isRole(decoder.role()) || !ClientRules.isDurability(decoder.durability()))
        {
            return FrameError.CODE;
        }
        if (!FieldRules.isBallotOrNone(decoder.promisedBallot()) || !FieldRules.isBallotOrNone(decoder.leaderBallot()))
        {
            return FrameError.BALLOT;
        }
        if (!FieldRules.isSlotOrNone(decoder.acceptedThrough()) || !FieldRules.isSlotOrNone(decoder.decidedThrough()))
        {
            return FrameError.SLOT;
        }
        if (!ClientRules.isIdOrNone(decoder.decidedSequence()))
        {
            return FrameError.SEQUENCE;
        }
        if (!decoder.release().chars().allMatch(ClientRules::isAscii))
        {
            return FrameError.CHANNEL;
        }
        final boolean areFlags = ClientRules.isFlag(decoder.isJournalFull()) && ClientRules.isFlag(decoder.hasHole());
        return areFlags ? FrameError.NONE : FrameError.FLAGS;
    }

    private void copyFields(final MemberStatus status)
    {
        status.role = decoder.role();
        status.durability = decoder.durability();
        status.promisedBallot = decoder.promisedBallot();
        status.leaderBallot = decoder.leaderBallot();
        status.acceptedThrough = decoder.acceptedThrough();
        status.decidedThrough = decoder.decidedThrough();
        status.decidedSequence = decoder.decidedSequence();
        status.isJournalFull = decoder.isJournalFull() == 1;
        status.hasHole = decoder.hasHole() == 1;
        status.release = decoder.release();
        status.tailPosition = decoder.tailPosition();
        status.durablePosition = decoder.durablePosition();
        status.campaigns = decoder.campaigns();
        status.commands = decoder.commands();
        status.refusedFrames = decoder.refusedFrames();
        status.sessions = decoder.sessions();
        status.connections = decoder.connections();
        status.subscriptions = decoder.subscriptions();
        status.faultySlots = decoder.faultySlots();
        status.forces = Math.max(0, decoder.forces());
        status.backupAgeMs = Math.max(-1, decoder.backupAgeMs());
        status.featureLevel = Math.max(0, decoder.featureLevel());
        status.isSealed = decoder.isSealed() == 1;
        for (int i = 0; i < MemberStatus.TIMES; i++)
        {
            status.commandTimes[i] = decoder.commandTimes(i);
            status.forceTimes[i] = decoder.forceTimes(i);
        }
    }

    private FrameError readMembers(final MemberStatus status)
    {
        final StatusDecoder.MembersDecoder members = decoder.members();
        while (members.hasNext())
        {
            members.next();
            final FrameError refusal = checkMember(members);
            if (refusal != FrameError.NONE)
            {
                return refusal;
            }
            status.peers.add(new MemberStatus.Peer(members.memberId(), members.isHeard() == 1, members.hears(),
                members.leaderBallot(), members.acceptedThrough(), members.decidedThrough()));
        }
        return FrameError.NONE;
    }

    private static FrameError checkMember(final StatusDecoder.MembersDecoder member)
    {
        if (!FieldRules.isMemberId(member.memberId()))
        {
            return FrameError.MEMBER;
        }
        if (!ClientRules.isFlag(member.isHeard()))
        {
            return FrameError.FLAGS;
        }
        if (!FieldRules.isBallotOrNone(member.leaderBallot()))
        {
            return FrameError.BALLOT;
        }
        final boolean areSlots =
            FieldRules.isSlotOrNone(member.acceptedThrough()) && FieldRules.isSlotOrNone(member.decidedThrough());
        return areSlots ? FrameError.NONE : FrameError.SLOT;
    }
}

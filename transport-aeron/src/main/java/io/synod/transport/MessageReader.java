// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.AcceptedDecoder;
import io.synod.codecs.peer.FetchDecoder;
import io.synod.codecs.peer.FillDecoder;
import io.synod.codecs.peer.GapDecoder;
import io.synod.codecs.peer.HandOverDecoder;
import io.synod.codecs.peer.HeartbeatDecoder;
import io.synod.codecs.peer.LeaderVoteDecoder;
import io.synod.codecs.peer.NackDecoder;
import io.synod.codecs.peer.PrepareDecoder;
import io.synod.codecs.peer.PromiseDecoder;
import io.synod.codecs.peer.ReAcceptDecoder;
import io.synod.codecs.peer.StandingHeartbeatDecoder;
import io.synod.port.Inbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MembershipDescriptor;

/** Reads the message of a frame that has passed {@link FrameCheck}. Checks each field, then calls the inbox once. */
final class MessageReader
{
    private static final int KNOWN_LINK_FLAGS = 0b111;
    private static final int KNOWN_GAP_FLAGS = 0b1;
    private static final int KNOWN_HAND_OVER_FLAGS = 0b1;
    private static final int KNOWN_STANDING_FLAGS = 0b1;

    private final PrepareDecoder prepare = new PrepareDecoder();
    private final AcceptDecoder accept = new AcceptDecoder();
    private final ReAcceptDecoder reAccept = new ReAcceptDecoder();
    private final AcceptedDecoder accepted = new AcceptedDecoder();
    private final LeaderVoteDecoder leaderVote = new LeaderVoteDecoder();
    private final GapDecoder gap = new GapDecoder();
    private final NackDecoder nack = new NackDecoder();
    private final HeartbeatDecoder heartbeat = new HeartbeatDecoder();
    private final StandingHeartbeatDecoder standing = new StandingHeartbeatDecoder();
    private final FetchDecoder fetch = new FetchDecoder();
    private final FillDecoder fill = new FillDecoder();
    private final HandOverDecoder handOver = new HandOverDecoder();

    private final PromiseReader promiseReader = new PromiseReader();
    private final EntryCodec entryCodec = new EntryCodec();
    private final Entry bodiless = new Entry();
    private final Heartbeat heartbeatRecord = new Heartbeat();
    private final int memberId;
    private final Inbox inbox;

    MessageReader(final int memberId, final Inbox inbox)
    {
        this.memberId = memberId;
        this.inbox = inbox;
    }

    FrameError read(final FrameLayout frame, final int from)
    {
        return switch (frame.templateId())
        {
            case PrepareDecoder.TEMPLATE_ID -> onPrepare(frame, from);
            case PromiseDecoder.TEMPLATE_ID -> promiseReader.read(frame, from, memberId, inbox);
            case AcceptDecoder.TEMPLATE_ID -> onAccept(frame, from);
            case ReAcceptDecoder.TEMPLATE_ID -> onReAccept(frame, from);
            case AcceptedDecoder.TEMPLATE_ID -> onAccepted(frame, from);
            case LeaderVoteDecoder.TEMPLATE_ID -> onLeaderVote(frame, from);
            case GapDecoder.TEMPLATE_ID -> onGap(frame, from);
            case NackDecoder.TEMPLATE_ID -> onNack(frame, from);
            case HeartbeatDecoder.TEMPLATE_ID -> onPlainHeartbeat(frame, from);
            case StandingHeartbeatDecoder.TEMPLATE_ID -> onStandingHeartbeat(frame, from);
            case FetchDecoder.TEMPLATE_ID -> onFetch(frame, from);
            case FillDecoder.TEMPLATE_ID -> onFill(frame, from);
            case HandOverDecoder.TEMPLATE_ID -> onHandOver(frame, from);
            default -> FrameError.UNKNOWN_TEMPLATE;
        };
    }

    private FrameError onPrepare(final FrameLayout frame, final int from)
    {
        prepare.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long ballot = prepare.ballot();
        final FrameError owned = FieldRules.checkOwned(ballot, from);
        if (owned != FrameError.NONE)
        {
            return owned;
        }
        final long fromSlot = prepare.fromSlot();
        if (!FieldRules.isSlot(fromSlot))
        {
            return FrameError.SLOT;
        }
        inbox.onPrepare(from, ballot, fromSlot);
        return FrameError.NONE;
    }

    private FrameError onAccept(final FrameLayout frame, final int from)
    {
        accept.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long ballot = accept.ballot();
        final FrameError owned = FieldRules.checkOwned(ballot, from);
        if (owned != FrameError.NONE)
        {
            return owned;
        }
        final long chainFrom = accept.chainFrom();
        final long recoveryEnd = accept.recoveryEnd();
        final long decidedThrough = accept.decidedThrough();
        final FrameError slots = FieldRules.checkAcceptSlots(accept.entry().slot(), chainFrom, recoveryEnd,
            decidedThrough);
        if (slots != FrameError.NONE)
        {
            return slots;
        }
        final FrameError refusal = entryCodec.decode(accept.entry(), ballot, frame);
        if (refusal == FrameError.NONE)
        {
            inbox.onAccept(from, ballot, chainFrom, recoveryEnd, decidedThrough, entryCodec.entry);
        }
        return refusal;
    }

    private FrameError onReAccept(final FrameLayout frame, final int from)
    {
        reAccept.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long ballot = reAccept.ballot();
        final FrameError owned = FieldRules.checkOwned(ballot, from);
        if (owned != FrameError.NONE)
        {
            return owned;
        }
        final FrameError origin = FieldRules.checkOrigin(ballot, reAccept.originBallot());
        if (origin != FrameError.NONE)
        {
            return origin;
        }
        final long chainFrom = reAccept.chainFrom();
        final long recoveryEnd = reAccept.recoveryEnd();
        final long decidedThrough = reAccept.decidedThrough();
        final FrameError slots = FieldRules.checkAcceptSlots(reAccept.slot(), chainFrom, recoveryEnd, decidedThrough);
        if (slots != FrameError.NONE)
        {
            return slots;
        }
        bodiless
            .slot(reAccept.slot())
            .ballot(ballot)
            .originBallot(reAccept.originBallot())
            .checksum((int)reAccept.checksum());
        inbox.onReAccept(from, ballot, chainFrom, recoveryEnd, decidedThrough, bodiless);
        return FrameError.NONE;
    }

    private FrameError onAccepted(final FrameLayout frame, final int from)
    {
        accepted.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long ballot = accepted.ballot();
        final FrameError owned = FieldRules.checkOwned(ballot, memberId);
        if (owned != FrameError.NONE)
        {
            return owned;
        }
        final long acceptedThrough = accepted.acceptedThrough();
        if (!FieldRules.isSlotOrNone(acceptedThrough))
        {
            return FrameError.SLOT;
        }
        inbox.onAccepted(from, ballot, acceptedThrough);
        return FrameError.NONE;
    }

    private FrameError onLeaderVote(final FrameLayout frame, final int from)
    {
        leaderVote.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long ballot = leaderVote.ballot();
        final FrameError owned = FieldRules.checkOwned(ballot, from);
        if (owned != FrameError.NONE)
        {
            return owned;
        }
        final long acceptedThrough = leaderVote.acceptedThrough();
        if (!FieldRules.isSlot(acceptedThrough))
        {
            return FrameError.SLOT;
        }
        inbox.onLeaderVote(from, ballot, acceptedThrough);
        return FrameError.NONE;
    }

    private FrameError onGap(final FrameLayout frame, final int from)
    {
        gap.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long ballot = gap.ballot();
        final FrameError owned = FieldRules.checkOwned(ballot, memberId);
        if (owned != FrameError.NONE)
        {
            return owned;
        }
        final long expectedSlot = gap.expectedSlot();
        if (!FieldRules.isSlotOrNone(expectedSlot))
        {
            return FrameError.SLOT;
        }
        if (!frame.isNewer() && (gap.flags().getRaw() & ~KNOWN_GAP_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        inbox.onGap(from, ballot, expectedSlot, gap.flags().report());
        return FrameError.NONE;
    }

    private FrameError onNack(final FrameLayout frame, final int from)
    {
        nack.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long ballot = nack.ballot();
        final FrameError owned = FieldRules.checkOwned(ballot, memberId);
        if (owned != FrameError.NONE)
        {
            return owned;
        }
        final long promisedBallot = nack.promisedBallot();
        if (!Ballot.isValid(promisedBallot))
        {
            return FrameError.BALLOT;
        }
        if (promisedBallot <= ballot)
        {
            return FrameError.BALLOT_ORDER;
        }
        inbox.onNack(from, ballot, promisedBallot);
        return FrameError.NONE;
    }

    private FrameError onPlainHeartbeat(final FrameLayout frame, final int from)
    {
        heartbeat.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        heartbeatRecord.standing(0, 0, false);
        return onHeartbeat(frame, from);
    }

    /** Reads a standing heartbeat, which remains valid until it is revoked, so that an idle log need not repeat it. */
    private FrameError onStandingHeartbeat(final FrameLayout frame, final int from)
    {
        standing.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!frame.isNewer() && (standing.flags().getRaw() & ~KNOWN_STANDING_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        heartbeat.wrap(frame.buffer(), frame.blockOffset() + PeerFormats.STANDING_LENGTH,
            frame.blockLength() - PeerFormats.STANDING_LENGTH, frame.version());
        heartbeatRecord.standing(standing.serial(), standing.echoedSerial(), standing.flags().wantsEcho());
        return onHeartbeat(frame, from);
    }

    private FrameError onHeartbeat(final FrameLayout layout, final int from)
    {
        final long promisedBallot = heartbeat.promisedBallot();
        final long leaderBallot = heartbeat.leaderBallot();
        final long chainBallot = heartbeat.chainBallot();
        if (!FieldRules.isBallotOrNone(promisedBallot) ||
            !FieldRules.isBallotOrNone(leaderBallot) ||
            !FieldRules.isBallotOrNone(chainBallot))
        {
            return FrameError.BALLOT;
        }
        final long acceptedThrough = heartbeat.acceptedThrough();
        final long decidedThrough = heartbeat.decidedThrough();
        final long firstSlotKept = heartbeat.firstSlotKept();
        if (!FieldRules.isSlotOrNone(acceptedThrough) || !FieldRules.isSlotOrNone(decidedThrough) ||
            !FieldRules.isSlotOrNone(firstSlotKept))
        {
            return FrameError.SLOT;
        }

        if (!layout.isNewer() && (heartbeat.flags().getRaw() & ~KNOWN_LINK_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        heartbeatRecord
            .links(promisedBallot, leaderBallot, heartbeat.heard(),
                heartbeat.flags().leaderAlive(), heartbeat.flags().quorumConnected())
            .log(chainBallot, acceptedThrough, decidedThrough)
            .reads(heartbeat.readRound(), heartbeat.answeredRound())
            .firstSlotKept(firstSlotKept)
            .decisionDelay(heartbeat.holdsBackNs())
            .lacksSpace(heartbeat.flags().lacksSpace());
        readLink();
        inbox.onHeartbeat(from, heartbeatRecord);
        return FrameError.NONE;
    }

    private void readLink()
    {
        final int priority = heartbeat.priority();
        heartbeatRecord
            .link(heartbeat.sentNs(), heartbeat.echoNs(), Math.max(0, heartbeat.sendingLength()))
            .priority(priority >= 0 && priority <= MembershipDescriptor.MAX_PRIORITY ? priority : Heartbeat.NOT_READY);
    }

    private FrameError onFetch(final FrameLayout frame, final int from)
    {
        fetch.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long fromSlot = fetch.fromSlot();
        final long slotLimit = fetch.slotLimit();
        if (!FieldRules.isSlot(fromSlot) || !FieldRules.isSlot(slotLimit))
        {
            return FrameError.SLOT;
        }
        if (fromSlot >= slotLimit)
        {
            return FrameError.SLOT_ORDER;
        }
        inbox.onFetch(from, fromSlot, slotLimit);
        return FrameError.NONE;
    }

    private FrameError onFill(final FrameLayout frame, final int from)
    {
        fill.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long ballot = fill.ballot();
        if (!Ballot.isValid(ballot))
        {
            return FrameError.BALLOT;
        }
        final long decidedThrough = fill.decidedThrough();
        if (!FieldRules.isSlotOrNone(decidedThrough))
        {
            return FrameError.SLOT;
        }
        final FrameError refusal = entryCodec.decode(fill.entry(), ballot, frame);
        if (refusal == FrameError.NONE)
        {
            inbox.onFill(from, decidedThrough, entryCodec.entry);
        }
        return refusal;
    }

    private FrameError onHandOver(final FrameLayout frame, final int from)
    {
        handOver.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long ballot = handOver.ballot();
        final FrameError owned = FieldRules.checkOwned(ballot, from);
        if (owned != FrameError.NONE)
        {
            return owned;
        }
        if (!frame.isNewer() && (handOver.flags().getRaw() & ~KNOWN_HAND_OVER_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        inbox.onHandOver(from, ballot, handOver.flags().automatic());
        return FrameError.NONE;
    }
}

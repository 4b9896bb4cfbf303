// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.AcceptedDecoder;
import io.synod.codecs.peer.AdmissionDecoder;
import io.synod.codecs.peer.ApplicationDecoder;
import io.synod.codecs.peer.ClockDecoder;
import io.synod.codecs.peer.DivergedDecoder;
import io.synod.codecs.peer.FetchDecoder;
import io.synod.codecs.peer.FillDecoder;
import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.codecs.peer.GapDecoder;
import io.synod.codecs.peer.HandOverDecoder;
import io.synod.codecs.peer.HeartbeatDecoder;
import io.synod.codecs.peer.HelloDecoder;
import io.synod.codecs.peer.HistoryQueryDecoder;
import io.synod.codecs.peer.HistoryReportDecoder;
import io.synod.codecs.peer.LeaderVoteDecoder;
import io.synod.codecs.peer.NackDecoder;
import io.synod.codecs.peer.NodeStateDecoder;
import io.synod.codecs.peer.OwnVoteDecoder;
import io.synod.codecs.peer.PrepareDecoder;
import io.synod.codecs.peer.PromiseDecoder;
import io.synod.codecs.peer.PulseDecoder;
import io.synod.codecs.peer.ReAcceptDecoder;
import io.synod.codecs.peer.ReleasedDecoder;
import io.synod.codecs.peer.SkippedDecoder;
import io.synod.codecs.peer.SnapshotPieceDecoder;
import io.synod.codecs.peer.SnapshotRequestDecoder;
import io.synod.codecs.peer.StandingHeartbeatDecoder;
import io.synod.codecs.peer.StateDigestDecoder;
import io.synod.codecs.peer.StateSampleDecoder;
import io.synod.codecs.peer.VersionPollDecoder;
import io.synod.codecs.peer.VersionReportDecoder;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Pulse;

/** The messages of the peer schema, grouped by their adapters. */
final class PeerFormats
{
    /** The length of the fields that a standing heartbeat (sent by an idle log) has before the ordinary ones. */
    static final int STANDING_LENGTH =
        StandingHeartbeatDecoder.flagsEncodingOffset() + StandingHeartbeatDecoder.flagsEncodingLength();

    /** The messages for {@link PeerAdapter}. */
    static final FrameFormat CORE = format()
        .with(PrepareDecoder.TEMPLATE_ID, PrepareDecoder.BLOCK_LENGTH)
        .withGroup(PromiseDecoder.TEMPLATE_ID, PromiseDecoder.BLOCK_LENGTH,
            PromiseDecoder.HeadersDecoder.sbeBlockLength(), PromisePart.MAX_HEADERS)
        .withBody(AcceptDecoder.TEMPLATE_ID, AcceptDecoder.BLOCK_LENGTH)
        .with(ReAcceptDecoder.TEMPLATE_ID, ReAcceptDecoder.BLOCK_LENGTH)
        .with(AcceptedDecoder.TEMPLATE_ID, AcceptedDecoder.BLOCK_LENGTH)
        .with(LeaderVoteDecoder.TEMPLATE_ID, LeaderVoteDecoder.BLOCK_LENGTH)
        .with(GapDecoder.TEMPLATE_ID, GapDecoder.BLOCK_LENGTH)
        .with(NackDecoder.TEMPLATE_ID, NackDecoder.BLOCK_LENGTH)
        .with(HeartbeatDecoder.TEMPLATE_ID, HeartbeatDecoder.BLOCK_LENGTH)
        .with(StandingHeartbeatDecoder.TEMPLATE_ID, STANDING_LENGTH + HeartbeatDecoder.BLOCK_LENGTH)
        .with(FetchDecoder.TEMPLATE_ID, FetchDecoder.BLOCK_LENGTH)
        .withBody(FillDecoder.TEMPLATE_ID, FillDecoder.BLOCK_LENGTH)
        .with(HandOverDecoder.TEMPLATE_ID, HandOverDecoder.BLOCK_LENGTH);

    /** The messages for {@link HistoryChannel}. */
    static final FrameFormat HISTORIES = format()
        .with(HistoryQueryDecoder.TEMPLATE_ID, HistoryQueryDecoder.BLOCK_LENGTH)
        .with(HistoryReportDecoder.TEMPLATE_ID, HistoryReportDecoder.BLOCK_LENGTH)
        .with(DivergedDecoder.TEMPLATE_ID, DivergedDecoder.BLOCK_LENGTH)
        .with(OwnVoteDecoder.TEMPLATE_ID, OwnVoteDecoder.BLOCK_LENGTH);

    /** The messages for {@link HelloAdapter}. */
    static final FrameFormat HELLOS = format()
        .withGroup(HelloDecoder.TEMPLATE_ID, HelloDecoder.BLOCK_LENGTH,
            HelloDecoder.KnownDecoder.sbeBlockLength(), PeerIdentity.DIGESTS_LENGTH);

    /** The messages for {@link DigestAdapter}. */
    static final FrameFormat STATE_DIGESTS = format()
        .withGroup(StateDigestDecoder.TEMPLATE_ID, StateDigestDecoder.BLOCK_LENGTH,
            StateDigestDecoder.DigestsDecoder.sbeBlockLength(), StateDigests.MAX_DIGESTS);

    /** The messages for {@link SampleChannel}. */
    static final FrameFormat STATE_SAMPLES = format()
        .withGroup(StateSampleDecoder.TEMPLATE_ID, StateSampleDecoder.BLOCK_LENGTH,
        StateSampleDecoder.PartsDecoder.sbeBlockLength(), SampleInbox.MAX_PARTS);

    /** The messages for {@link VersionChannel}. */
    static final FrameFormat VERSIONS = format()
        .with(VersionPollDecoder.TEMPLATE_ID, VersionPollDecoder.BLOCK_LENGTH)
        .with(VersionReportDecoder.TEMPLATE_ID, VersionReportDecoder.BLOCK_LENGTH);

    /** The messages for {@link SkipChannel}. */
    static final FrameFormat SKIPS = format()
        .with(SkippedDecoder.TEMPLATE_ID, SkippedDecoder.BLOCK_LENGTH);

    /** The messages for {@link SnapshotAdapter}. */
    static final FrameFormat SNAPSHOTS = format()
        .with(SnapshotRequestDecoder.TEMPLATE_ID, SnapshotRequestDecoder.BLOCK_LENGTH)
        .withBody(SnapshotPieceDecoder.TEMPLATE_ID, SnapshotPieceDecoder.BLOCK_LENGTH)
        .with(ReleasedDecoder.TEMPLATE_ID, ReleasedDecoder.BLOCK_LENGTH);

    /** The messages for {@link AdmissionAdapter}. */
    static final FrameFormat ADMISSIONS = format()
        .withBody(ApplicationDecoder.TEMPLATE_ID, ApplicationDecoder.BLOCK_LENGTH)
        .withBody(AdmissionDecoder.TEMPLATE_ID, AdmissionDecoder.BLOCK_LENGTH);

    /** The messages for {@link PulseChannel}. */
    static final FrameFormat PULSES = format()
        .withGroup(PulseDecoder.TEMPLATE_ID, PulseDecoder.BLOCK_LENGTH,
            PulseDecoder.RevokedDecoder.sbeBlockLength(), Pulse.MAX_REVOKED);

    /** The messages for {@link ClockChannel}. */
    static final FrameFormat CLOCKS = format().with(ClockDecoder.TEMPLATE_ID, ClockDecoder.BLOCK_LENGTH);

    /** The messages for {@link NodeStateChannel}. */
    static final FrameFormat NODE_STATES = format().with(NodeStateDecoder.TEMPLATE_ID, NodeStateDecoder.BLOCK_LENGTH);

    private PeerFormats()
    {
    }

    private static FrameFormat format()
    {
        return FrameFormat.checkedWithoutBody(
            FrameHeaderDecoder.SCHEMA_ID, FrameHeaderDecoder.SCHEMA_VERSION, FrameHeaderDecoder.ENCODED_LENGTH);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.VersionPollDecoder;
import io.synod.codecs.peer.VersionPollEncoder;
import io.synod.codecs.peer.VersionReportDecoder;
import io.synod.codecs.peer.VersionReportEncoder;
import io.synod.transport.VersionInbox.Poll;
import io.synod.transport.VersionInbox.Report;

/** Sends and decodes the messages of {@link VersionInbox}. It allocates, as they occur only during an upgrade. */
public final class VersionChannel extends CountedFrames
{
    private final PeerIdentity identity;
    private final FrameHead head;
    private final FrameCheck check;

    public VersionChannel(final PeerIdentity identity, final FrameSink sink)
    {
        this.identity = identity;
        head = new FrameHead(identity, sink);
        check = new FrameCheck(identity, PeerFormats.VERSIONS);
    }

    /** Whether frames with this template id are for {@link #onFrame}. */
    public static boolean takes(final int templateId)
    {
        return templateId == VersionPollDecoder.TEMPLATE_ID || templateId == VersionReportDecoder.TEMPLATE_ID;
    }

    /** Returns false under back pressure. */
    public boolean sendVersionPoll(final int to, final Poll poll)
    {
        final VersionPollEncoder encoder = new VersionPollEncoder().wrap(head.buffer, FrameHead.BLOCK)
            .ballot(poll.ballot())
            .round(poll.round())
            .key(poll.key());
        return head.to(to).send(VersionPollEncoder.TEMPLATE_ID, VersionPollEncoder.BLOCK_LENGTH, encoder.limit());
    }

    /** Returns false under back pressure. */
    public boolean sendVersionReport(final int to, final Poll poll, final Report report)
    {
        final VersionReportEncoder encoder = new VersionReportEncoder().wrap(head.buffer, FrameHead.BLOCK)
            .ballot(poll.ballot())
            .round(poll.round())
            .key(poll.key())
            .schemaHash(report.schemaHash())
            .supported(report.supported())
            .isAutomatic(report.isAutomatic() ? 1 : 0);
        return head.to(to).send(VersionReportEncoder.TEMPLATE_ID, VersionReportEncoder.BLOCK_LENGTH, encoder.limit());
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length, final VersionInbox inbox)
    {
        final FrameError refusal = check.check(buffer, offset, length);
        if (refusal != FrameError.NONE)
        {
            return counted(refusal);
        }
        final FrameLayout frame = check.layout();
        return counted(
            frame.templateId() == VersionPollDecoder.TEMPLATE_ID ? readPoll(frame, inbox) : readReport(frame, inbox));
    }

    private FrameError readPoll(final FrameLayout frame, final VersionInbox inbox)
    {
        final VersionPollDecoder decoder =
            new VersionPollDecoder().wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final FrameError ballot = FieldRules.checkOwned(decoder.ballot(), check.senderId());
        if (ballot == FrameError.NONE)
        {
            inbox.onVersionPoll(check.senderId(), new Poll(decoder.ballot(), decoder.round(), decoder.key()));
        }
        return ballot;
    }

    private FrameError readReport(final FrameLayout frame, final VersionInbox inbox)
    {
        final VersionReportDecoder decoder =
            new VersionReportDecoder().wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!FieldRules.isMachineVersion(decoder.supported()))
        {
            return FrameError.RANGE;
        }
        if (decoder.isAutomatic() >>> 1 != 0)
        {
            return FrameError.FLAGS;
        }
        final FrameError ballot = FieldRules.checkOwned(decoder.ballot(), identity.memberId());
        if (ballot == FrameError.NONE)
        {
            inbox.onVersionReport(check.senderId(), new Poll(decoder.ballot(), decoder.round(), decoder.key()),
                new Report(decoder.supported(), decoder.schemaHash(), decoder.isAutomatic() == 1));
        }
        return ballot;
    }
}

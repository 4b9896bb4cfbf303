// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.util.function.ObjIntConsumer;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.PulseDecoder;
import io.synod.codecs.peer.PulseEncoder;
import io.synod.protocol.Pulse;

/**
 * Encodes and decodes pulses: messages between two nodes that replace the heartbeats of all their idle logs. A pulse
 * belongs to no log's membership, so the identity of the sender's data directory is not checked. Does not allocate
 * after construction. Not thread-safe.
 */
public final class PulseChannel extends CountedFrames
{
    public static final int TEMPLATE_ID = PulseDecoder.TEMPLATE_ID;

    /** The {@code groupId} of pulses. It is the id of the catalog log, which every node with named logs knows. */
    public static final int GROUP_ID = 1;

    private final PulseEncoder encoder = new PulseEncoder();
    private final PulseDecoder decoder = new PulseDecoder();
    private final Pulse received = new Pulse();
    private final FrameHead head;
    private final AddressCheck addresses;
    private final ObjIntConsumer<Pulse> inbox;

    /** The inbox gets each valid pulse and its sender. The pulse is reused. */
    public PulseChannel(
        final long clusterId, final int memberId, final FrameSink sink, final ObjIntConsumer<Pulse> inbox)
    {
        final MemberIdentity own = new MemberIdentity(clusterId, GROUP_ID, memberId);
        head = new FrameHead(own, 0, sink);
        addresses = new AddressCheck(own, PeerFormats.PULSES);
        this.inbox = inbox;
    }

    /** Sends a pulse. Returns false under back pressure. */
    public boolean sendPulse(final int to, final Pulse pulse)
    {
        final PulseEncoder.RevokedEncoder entries = encoder.wrap(head.buffer, FrameHead.BLOCK)
            .linkId(pulse.linkId())
            .revocations(pulse.revocations())
            .revokedCount((int)(pulse.revocations() - pulse.firstRevocation()));
        for (long number = pulse.firstRevocation(); number < pulse.revocations(); number++)
        {
            entries.next().logId(pulse.revokedLog(number));
        }
        return head.to(to).send(TEMPLATE_ID, PulseEncoder.BLOCK_LENGTH, encoder.limit());
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError refusal = addresses.checkWithLayout(AddressCheck.ANYBODY, buffer, offset, length);
        return counted(refusal == FrameError.NONE ? read(addresses.layout()) : refusal);
    }

    private FrameError read(final FrameLayout frame)
    {
        decoder.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long revocations = decoder.revocations();
        final PulseDecoder.RevokedDecoder entries = decoder.revoked();
        if (entries.count() != Math.min(revocations, Pulse.MAX_REVOKED))
        {
            return FrameError.GROUP_COUNT;
        }
        received.linkId(decoder.linkId()).revocations(revocations - entries.count());
        while (entries.hasNext())
        {
            received.revoke(entries.next().logId());
        }
        inbox.accept(received, addresses.senderId());
        return FrameError.NONE;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.AdmissionDecoder;
import io.synod.codecs.peer.ApplicationDecoder;
import io.synod.protocol.BufferCrc;
import io.synod.protocol.MembershipDescriptor;

/**
 * Decodes the messages by which a member joins an existing cluster. Any process that knows the cluster's name may send
 * them. So unlike {@link PeerAdapter}, this class does not check the sender's membership or incarnation (the identity
 * of its data directory).
 */
public final class AdmissionAdapter extends CountedFrames
{
    private final ApplicationDecoder application = new ApplicationDecoder();
    private final AdmissionDecoder admission = new AdmissionDecoder();
    private final BufferCrc crc = new BufferCrc();
    private final AddressCheck addresses;
    private final Admissions inbox;

    public AdmissionAdapter(final MemberIdentity own, final Admissions inbox)
    {
        addresses = new AddressCheck(own, PeerFormats.ADMISSIONS);
        this.inbox = inbox;
    }

    /** Returns whether this adapter handles a message type. */
    public static boolean takes(final int templateId)
    {
        return templateId == ApplicationDecoder.TEMPLATE_ID || templateId == AdmissionDecoder.TEMPLATE_ID;
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        FrameError refusal = check(buffer, offset, length);
        if (refusal == FrameError.NONE)
        {
            final FrameLayout frame = addresses.layout();
            refusal = frame.templateId() == ApplicationDecoder.TEMPLATE_ID ? onApplication(frame) : onAdmission(frame);
        }
        return counted(refusal);
    }

    private FrameError check(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError addressed = addresses.checkFrom(AddressCheck.ANYBODY, buffer, offset, length);
        if (addressed != FrameError.NONE)
        {
            return addressed;
        }
        return addresses.header.incarnationDigest() == 0 ?
            FrameError.DIGEST : addresses.layout().check();
    }

    private FrameError onApplication(final FrameLayout frame)
    {
        application.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final int from = frame.bodyOffset();
        if ((int)application.checksum() != crc.reset().update(frame.buffer(), from, frame.bodyLength()).value())
        {
            return FrameError.ENTRY_CHECKSUM;
        }
        if (frame.bodyLength() == 0 || frame.bodyLength() > MembershipDescriptor.MAX_ADDRESS_LENGTH)
        {
            return FrameError.RANGE;
        }
        inbox.onApplication(addresses.senderId(), addresses.header.incarnationDigest(),
            frame.bodyText(), application.autoReplace() == 1);
        return FrameError.NONE;
    }

    private FrameError onAdmission(final FrameLayout frame)
    {
        admission.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final int from = frame.bodyOffset();
        if ((int)admission.checksum() != crc.reset().update(frame.buffer(), from, frame.bodyLength()).value())
        {
            return FrameError.ENTRY_CHECKSUM;
        }
        if (!FieldRules.isSlotOrNone(admission.fromSlot()))
        {
            return FrameError.SLOT;
        }
        if (!MembershipDescriptor.isWellFormed(frame.buffer(), from, frame.bodyLength()))
        {
            return FrameError.MALFORMED_BODY;
        }
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[frame.bodyLength()]);
        copy.putBytes(0, frame.buffer(), from, frame.bodyLength());
        inbox.onAdmission(addresses.senderId(), admission.fromSlot(), admission.formation(), copy);
        return FrameError.NONE;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.nio.charset.StandardCharsets;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.AdmissionEncoder;
import io.synod.codecs.peer.ApplicationEncoder;
import io.synod.protocol.BufferCrc;

/** Sends the rare messages by which a member joins an existing cluster. May allocate. Not thread-safe. */
public final class AdmissionSender
{
    private final ApplicationEncoder application = new ApplicationEncoder();
    private final AdmissionEncoder admission = new AdmissionEncoder();
    private final BufferCrc crc = new BufferCrc();
    private final FrameHead head;

    /** {@code ownDigest} identifies the member's data directory, and must not be 0. */
    public AdmissionSender(final MemberIdentity own, final long ownDigest, final FrameSink sink)
    {
        head = new FrameHead(own, ownDigest, sink);
    }

    /**
     * Requests admission, or announces a new {@code host:port}. With {@code autoReplace}, the sender may replace an
     * existing member that has the same id, without an operator's approval.
     */
    public boolean sendApplication(final int to, final String address, final boolean autoReplace)
    {
        final UnsafeBuffer body = new UnsafeBuffer(address.getBytes(StandardCharsets.US_ASCII));
        application.wrap(head.buffer, FrameHead.BLOCK)
            .checksum(crc.reset().update(body, 0, body.capacity()).value() & 0xFFFF_FFFFL)
            .autoReplace(autoReplace ? 1 : 0);
        return head.to(to).sendWithBody(
            ApplicationEncoder.TEMPLATE_ID, ApplicationEncoder.BLOCK_LENGTH, body, 0, body.capacity());
    }

    /** Sends the membership to a member that was admitted; see {@link Admissions#onAdmission}. */
    public boolean sendAdmission(
        final int to, final long fromSlot, final long formation, final DirectBuffer description)
    {
        admission.wrap(head.buffer, FrameHead.BLOCK)
            .fromSlot(fromSlot)
            .formation(formation)
            .checksum(crc.reset().update(description, 0, description.capacity()).value() & 0xFFFF_FFFFL);
        return head.to(to).sendWithBody(
            AdmissionEncoder.TEMPLATE_ID, AdmissionEncoder.BLOCK_LENGTH, description, 0, description.capacity());
    }
}

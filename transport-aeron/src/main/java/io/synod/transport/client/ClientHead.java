// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.client.ClientHeaderEncoder;
import io.synod.transport.HeadWriter;

/** Builds and sends frames between one client and one member, in one direction. */
final class ClientHead extends HeadWriter
{
    /** Offset of a message's block (its fixed-length SBE fields). */
    static final int BLOCK = ClientHeaderEncoder.ENCODED_LENGTH;

    private final LinkSink sink;
    private final ClientHeaderEncoder header = new ClientHeaderEncoder();

    /**
     * The connection id must not be 0. {@code maxLength} is the length of the longest head (everything before the body,
     * including the header).
     */
    ClientHead(
        final ClientIdentity identity,
        final int memberId,
        final long connectionId,
        final int maxLength,
        final LinkSink sink)
    {
        super(ClientFormats.REQUESTS, maxLength);
        ClientIdentity.requireMemberId(memberId);
        ClientIdentity.requireConnectionId(connectionId);
        this.sink = sink;
        header.wrap(buffer, 0)
            .clusterId(identity.clusterId())
            .connectionId(connectionId)
            .groupId(identity.groupId())
            .memberId(memberId);
    }

    /** Sends the block in the buffer followed by a body of ASCII text. Allocates. */
    boolean sendWithText(final int templateId, final int blockLength, final String text)
    {
        final byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        return sendWithBody(templateId, blockLength, new UnsafeBuffer(bytes), 0, bytes.length);
    }

    /** Sends a frame whose header has a lower version, so that any receiver reads it by the rules of that version. */
    boolean sendAs(final int version, final BooleanSupplier frame)
    {
        header.version(version);
        try
        {
            return frame.getAsBoolean();
        }
        finally
        {
            header.version(ClientVersions.CURRENT);
        }
    }

    @Override
    protected boolean offer(final int headLength, final DirectBuffer body, final int offset, final int length)
    {
        return sink.offer(buffer, headLength, body, offset, length);
    }
}

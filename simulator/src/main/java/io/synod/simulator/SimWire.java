// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import org.agrona.DirectBuffer;

import io.synod.transport.FrameSink;

/** Puts the frames of one member on the network. */
record SimWire(int memberId, SimNetwork network, Trace trace) implements FrameSink
{
    @Override
    public boolean offer(
        final int to,
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final byte[] frame = join(head, headLength, body, bodyOffset, bodyLength);
        trace.frame(memberId, to, frame);
        return network.send(memberId, to, frame);
    }

    static byte[] join(
        final DirectBuffer head, final int headLength, final DirectBuffer body, final int offset, final int length)
    {
        final byte[] frame = new byte[headLength + length];
        head.getBytes(0, frame, 0, headLength);
        body.getBytes(offset, frame, headLength, length);
        return frame;
    }
}

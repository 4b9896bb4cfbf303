// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.simulator.check.Violation;
import io.synod.simulator.environment.SimStream;
import io.synod.transport.aeron.ControlledFrameHandler;

/** A node, as a {@link WholeClient} sees it. The links to this end carry the frames of all logs. */
final class NodeSide extends LinkEnd
{
    private final SimNode node;

    NodeSide(final SimNode node)
    {
        this.node = node;
    }

    static int logOf(final DirectBuffer frame)
    {
        return frame.getInt(ClientHeaderDecoder.groupIdEncodingOffset());
    }

    @Override
    boolean isAlive()
    {
        return node.isAlive();
    }

    @Override
    void wake()
    {
        node.input(() -> {});
    }

    @Override
    void onSent(final DirectBuffer head, final DirectBuffer body, final int offset, final int length)
    {
        // Only the main log checks that each of its commands was sent.
        if (logOf(head) == 0 && node.nodes.mainLog != null)
        {
            node.nodes.mainLog.member(node.memberId).clientSide.onSent(head, body, offset, length);
        }
    }

    @Override
    boolean deliver(final SimStream.Frame frame, final ControlledFrameHandler handler)
    {
        final boolean isTaken = handler.onFrame(frame.bytes(), 0, frame.bytes().capacity());
        if (!frame.isCorrupted())
        {
            final int logId = logOf(frame.bytes());
            Violation.check(isTaken || logId == 0, "isolation",
                "log {} left a frame unread, which blocks the other logs on that stream", logId);
            for (final SimMember member : node.members())
            {
                if (isTaken && member.logId == logId)
                {
                    member.clientSide.onTaken(frame);
                }
            }
        }
        return isTaken;
    }
}

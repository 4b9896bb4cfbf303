// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.annotation.Internal;
import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.FillDecoder;
import io.synod.codecs.peer.SnapshotPieceDecoder;

/**
 * Keeps bulk frames (old entries for catching up, and snapshot pieces) out of a peer's stream until the link is about
 * to need them, as {@code TCP_NOTSENT_LOWAT} does. Otherwise election messages would queue behind bulk frames for
 * seconds on a slow link, and an abandoned fetch could not be cancelled. If accept messages keep the stream full, bulk
 * frames still get an equal share of the bytes.
 */
@Internal
public final class BulkPacer
{
    /** The allowed backlog in a stream, as the time needed to send it. It outlasts an idle sender's pauses. */
    private static final double BACKLOG_SECONDS = 0.05;
    private static final int MIN_BACKLOG = 16 << 10;
    private static final int MAX_CREDIT = 1 << 20;

    /** The bytes of bulk frames that may be sent despite a backlog. Each byte of an accept earns one byte of credit. */
    private long credit;
    /**
     * Whether a bulk frame is waiting. Credit is earned only while one waits, as in deficit round robin. Otherwise a
     * leader could save up credit from its accepts, and later flood the stream with bulk frames.
     */
    private boolean isWaiting;

    public static boolean isBulk(final int templateId)
    {
        return templateId == FillDecoder.TEMPLATE_ID || templateId == SnapshotPieceDecoder.TEMPLATE_ID;
    }

    /** Whether a bulk frame may enter a stream now. */
    public boolean allows(final long unsentBytes, final double bytesPerSecond)
    {
        if (unsentBytes <= Math.max(MIN_BACKLOG, bytesPerSecond * BACKLOG_SECONDS))
        {
            credit = 0;
            isWaiting = false;
            return true;
        }
        isWaiting = credit <= 0;
        return !isWaiting;
    }

    /** Call this for each frame that has entered the stream. */
    public void onOffered(final int templateId, final int length)
    {
        if (templateId == AcceptDecoder.TEMPLATE_ID && isWaiting)
        {
            credit = Math.min(MAX_CREDIT, credit + length);
        }
        else if (isBulk(templateId))
        {
            credit -= length;
        }
    }
}

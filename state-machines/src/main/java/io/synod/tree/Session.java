// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.Arrays;

/**
 * The session of a client, wherever it is connected. Anyone who knows its id and password may resume it.
 *
 * @param id         never reused.
 * @param timeoutMs  how long it lives after its client was last heard.
 * @param attachment of the connection that has it now: what comes from earlier ones is refused.
 * @param logSession the log's session in which that connection sends. When it ends, some of what the connection has
 *                   sent may be lost, so what comes in the next one is refused: no change is done without those before
 *                   it.
 * @param deadlineNs by the clock of the sessions.
 * @param isLost     whether it only waits for its end, because its client may know more than the tree.
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
record Session(
    long id, byte[] password, int timeoutMs, long attachment, long logSession, long deadlineNs, boolean isLost)
{
    Session with(final long newAttachment, final long newLogSession, final int newTimeoutMs)
    {
        return new Session(id, password, newTimeoutMs, newAttachment, newLogSession, deadlineNs, isLost);
    }

    Session until(final long newDeadlineNs)
    {
        return new Session(id, password, timeoutMs, attachment, logSession, newDeadlineNs, isLost);
    }

    Session lost()
    {
        return new Session(id, password, timeoutMs, attachment, logSession, deadlineNs, true);
    }

    long digest()
    {
        final long mixed = id * 0x9e3779b97f4a7c15L ^ deadlineNs * 0xc2b2ae3d27d4eb4fL ^ attachment << 20 ^ timeoutMs ^
            logSession * 31 ^ Arrays.hashCode(password) ^ (isLost ? 1L << 60 : 0);
        return mixed ^ mixed >>> 31;
    }
}

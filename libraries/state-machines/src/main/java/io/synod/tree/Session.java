// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.Arrays;

/**
 * A ZooKeeper client's session, which is independent of any connection. Any client with its id and password may resume
 * it.
 *
 * @param id         never reused.
 * @param timeoutMs  how long the session outlives the last contact with its client.
 * @param attachment identifies the connection that owns the session. Requests from earlier connections are refused.
 * @param logSession the session of the gateway (the server that has that connection) with the replicated log. The
 *     connection's commands are accepted only in this log session. When a log session ends, some of its commands may be
 *     lost, and the client's later changes must not be applied without them.
 * @param deadlineNs the expiry time, on the clock of {@link Sessions}.
 * @param isLost     whether the session is unusable and only waits to expire. This happens when its client may have
 *                   seen changes that the tree no longer has, as after a restore from a backup.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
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

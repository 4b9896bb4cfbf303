// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import io.synod.tree.RecordReader;
import io.synod.tree.TreeRequest;

/**
 * A client's request to open or resume a session.
 *
 * @param lastZxid    the newest transaction that the client has seen.
 * @param timeoutMs   the negotiated session timeout.
 * @param session     0 for a new session.
 * @param password the password that the client presented, or a new password for a new session.
 * @param hasReadOnly whether the request has the trailing read-only flag, which old clients neither send nor expect.
 * @param sinceNs     when the gateway started to handle the request.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record Handshake(long lastZxid, int timeoutMs, long session, byte[] password, boolean hasReadOnly, long sinceNs)
{
    static Handshake read(final RecordReader in, final Clients clients)
    {
        in.readInt();
        final long lastZxid = in.readLong();
        final int timeoutMs = clients.timeoutOf(in.readInt());
        final long session = in.readLong();
        final byte[] presented = in.readBytesOrNull();
        final byte[] password = session != 0 ? presented : SessionPasswords.newPassword();
        return new Handshake(lastZxid, timeoutMs, session, password, !in.isAtEnd(), clients.nowNs());
    }

    boolean isResuming()
    {
        return session != 0;
    }

    /**
     * Returns the command that opens or resumes the session. Resuming fails if another connection has taken the session
     * since the tree applied the update with the number {@code knownStep}.
     */
    byte[] command(final TreeRequest.Origin origin, final long knownStep)
    {
        final byte[] verifier = SessionPasswords.verifierOf(password);
        return isResuming() ? TreeRequest.attach(origin, session, verifier, timeoutMs, knownStep) :
            TreeRequest.open(origin, verifier, timeoutMs);
    }
}

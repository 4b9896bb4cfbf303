// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.Appender;
import io.synod.protocol.Proposal;
import io.synod.transport.client.RequestOutbox;

/** A client's request to open or close its session, resent to the leader until it is answered. */
final class SessionRequest
{
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private final long retryIntervalNs;
    private long nonce;
    private long sentNs = LONG_AGO;
    /** Why the leader has opened no session: a code of {@link Proposal}, or 0. */
    private long refusal;

    SessionRequest(final long seed, final long retryIntervalNs)
    {
        nonce = seed;
        this.retryIntervalNs = retryIntervalNs;
    }

    void clearRetryTimer()
    {
        sentNs = LONG_AGO;
    }

    /** Called when the session has ended. Answers to earlier requests are ignored from now on. */
    void renew()
    {
        nonce++;
        clearRetryTimer();
    }

    int open(final RequestOutbox leader, final long nowNs)
    {
        return sent(nowNs - sentNs >= retryIntervalNs && leader.sendOpenSession(nonce), nowNs);
    }

    int open(final RequestOutbox leader, final ProducerCore producer, final long nowNs)
    {
        return sent(nowNs - sentNs >= retryIntervalNs && leader.sendOpenProducer(nonce, producer.claim()), nowNs);
    }

    boolean isCurrent(final long repliedNonce)
    {
        return repliedNonce == nonce;
    }

    int close(final RequestOutbox leader, final long sessionId, final long nowNs)
    {
        return sent(nowNs - sentNs >= retryIntervalNs && leader.sendCloseSession(sessionId), nowNs);
    }

    private int sent(final boolean isSent, final long nowNs)
    {
        if (isSent)
        {
            sentNs = nowNs;
        }
        return isSent ? 1 : 0;
    }

    /**
     * Handles a leader's response, whose result is a session id or a code of {@link Proposal}. Returns true if the
     * response belongs to the current request and a session was opened.
     */
    boolean onReply(final long repliedNonce, final long result)
    {
        if (repliedNonce != nonce)
        {
            return false;
        }
        refusal = Math.min(result, 0);
        if (result > 0)
        {
            sentNs = LONG_AGO;
        }
        return result > 0;
    }

    /** Why there is no session: a code of {@link Appender}. */
    long obstacle()
    {
        if (refusal == Proposal.SESSION_LIMIT)
        {
            return Appender.SESSION_LIMIT;
        }
        return refusal == Proposal.JOURNAL_FULL ? Appender.JOURNAL_FULL : Appender.NOT_CONNECTED;
    }
}

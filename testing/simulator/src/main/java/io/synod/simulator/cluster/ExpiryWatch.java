// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.codecs.client.KeepAliveDecoder;
import io.synod.memory.MemoryRecord;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.simulator.check.Violation;
import io.synod.simulator.environment.Trace;

/**
 * Checks rule V5 of {@code docs/internals/simulator.md}: a leader expires a session only if, by its own clock, it has
 * led for the whole session timeout and has seen no activity of the session for that long.
 */
final class ExpiryWatch
{
    private static final int REASON_OFFSET = 8;

    private final int memberId;
    private final long timeoutNs;
    private final Long2LongHashMap activeNs = new Long2LongHashMap(Long.MIN_VALUE / 2);
    private long ledBallot;
    private long ledSinceNs;
    private long nowNs;

    ExpiryWatch(final int memberId, final long timeoutNs)
    {
        this.memberId = memberId;
        this.timeoutNs = timeoutNs;
    }

    void onWork(final Replica replica, final long localNs)
    {
        nowNs = localNs;
        if (replica.role() == Role.LEADER && replica.leaderBallot() != ledBallot)
        {
            ledBallot = replica.leaderBallot();
            ledSinceNs = localNs;
        }
    }

    /** Called when the member has consumed a client's frame. Only keep-alives are recorded as activity. */
    void onFrame(final DirectBuffer frame)
    {
        final int templateId = frame.getShort(ClientHeaderDecoder.templateIdEncodingOffset());
        if (templateId == KeepAliveDecoder.TEMPLATE_ID)
        {
            final int offset = ClientHeaderDecoder.ENCODED_LENGTH + KeepAliveDecoder.sessionIdEncodingOffset();
            activeNs.put(frame.getLong(offset), nowNs);
        }
    }

    void onAppend(final MemoryRecord record)
    {
        final boolean isOwn = record.type() == MemoryRecord.Type.ACCEPT && Trace.isProposal(memberId, record);
        if (isOwn && record.kind() == EntryKind.SESSION_OPEN)
        {
            activeNs.put(record.slot(), nowNs);
        }
        else if (isOwn && record.kind() == EntryKind.SESSION_CLOSE &&
            record.body().getInt(REASON_OFFSET) == BatchDescriptor.EXPIRED)
        {
            final long sessionId = BatchDescriptor.sessionId(record.body(), 0);
            Violation.check(nowNs - ledSinceNs >= timeoutNs, "V5",
                "member {} expired session {} after leading for only {} ns of a timeout of {} ns", memberId, sessionId,
                nowNs - ledSinceNs, timeoutNs);
            Violation.check(nowNs - activeNs.get(sessionId) >= timeoutNs, "V5",
                "member {} expired session {} after only {} ns of silence, with a timeout of {} ns", memberId,
                sessionId, nowNs - activeNs.get(sessionId), timeoutNs);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.ProducerDescriptor;
import io.synod.session.LogState;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.SimRandom;
import io.synod.simulator.workload.SimProducer;

import static io.synod.simulator.run.DirectedRun.MS;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * A {@linkplain DirectedRun directed run} in which a member restarts from snapshots without runs of sequences. They
 * have only the last few sequences of a producer's open session, but the producer's numbers must continue.
 */
public final class OldSnapshotsRun
{
    private static final int RESTARTS = 25;
    private static final int SESSION_HEAD_LENGTH = 4 * Long.BYTES;
    private static final int PRODUCER_HEAD_LENGTH = 3 * Long.BYTES;

    private OldSnapshotsRun()
    {
    }

    public static SimReport run(final long seed)
    {
        return new DirectedRun(seed, 3, DirectedRun.limits(8), DirectedRun.truncating(4096), DirectedRun.NO_CLIENTS)
            .play(run ->
            {
                final SimClients clients = run.cluster.clients;
                clients.add(new SimProducer(clients, new SimRandom(seed, "producer"), "producer", false));
                final SimMember member = run.next(run.awaitLeader());
                member.snapshots.onLoad = state -> state == null ? null : withoutRuns(state);
                for (int i = 0; i < RESTARTS; i++)
                {
                    run.pass(300 * MS);
                    member.crash(MS);
                }
            });
    }

    /** The producer's row is the last one. It follows the sessions, and a row with its runs if it has any. */
    private static LogState withoutRuns(final LogState state)
    {
        final DirectBuffer copy = state.sessions();
        int sessionsLength = 0;
        while (sessionsLength < copy.capacity() && copy.getLong(sessionsLength) != 0)
        {
            final int sequences = copy.getInt(sessionsLength + SESSION_HEAD_LENGTH - Long.BYTES, LITTLE_ENDIAN);
            sessionsLength += SESSION_HEAD_LENGTH + sequences * Long.BYTES;
        }
        int lastRow = sessionsLength;
        for (int row = sessionsLength; row < copy.capacity(); row += lengthOfRow(copy, row))
        {
            lastRow = row;
        }
        final ExpandableArrayBuffer old = new ExpandableArrayBuffer();
        old.putBytes(0, copy, 0, sessionsLength);
        old.putBytes(sessionsLength, copy, lastRow, copy.capacity() - lastRow);
        return new LogState(state.slot(), state.ballot(), state.nextSequence(), state.timeNs(),
            new UnsafeBuffer(old.byteArray(), 0, sessionsLength + copy.capacity() - lastRow), state.positions(),
            state.membership());
    }

    private static int lengthOfRow(final DirectBuffer copy, final int row)
    {
        return PRODUCER_HEAD_LENGTH + ProducerDescriptor.length(copy, row + PRODUCER_HEAD_LENGTH);
    }
}

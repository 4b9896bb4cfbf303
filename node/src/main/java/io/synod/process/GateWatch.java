// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import org.agrona.concurrent.NanoClock;

import io.synod.member.metrics.Alarms;
import io.synod.member.peers.NodeRecords;
import io.synod.member.peers.PeerGate;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AlarmKind;

/** Saves the {@link NodeRecords} on a thread of its own, and raises the alarm for the peers that the gate refuses. */
final class GateWatch implements Runnable
{
    private final PeerGate gate;
    private final NodeRecords records;
    private final Alarms alarms;
    private final Executor writer;
    private final NanoClock clock;
    private final AtomicBoolean isSaving = new AtomicBoolean();
    private long refused;

    GateWatch(final PeerGate gate, final Alarms alarms, final Executor writer, final NanoClock clock)
    {
        this.clock = clock;
        this.gate = gate;
        this.alarms = alarms;
        this.writer = writer;
        records = gate.records();
    }

    @Override
    public void run()
    {
        if (gate.refused() != refused)
        {
            refused = gate.refused();
            alarms.set(
                AlarmKind.OLD_PEER, refused == MemberSet.EMPTY ? null : gate.whyRefused(MemberSet.first(refused)));
        }
        if (records.isSaveDue(clock.nanoTime()) && isSaving.compareAndSet(false, true))
        {
            writer.execute(this::save);
        }
    }

    private void save()
    {
        try
        {
            // If the path leads to another directory now, that must not get this one's history.
            if (!alarms.isRaised(AlarmKind.DIRECTORY_GONE))
            {
                records.save(clock.nanoTime());
            }
        }
        finally
        {
            isSaving.set(false);
        }
    }

    /** Saves what has changed since the last save. Call this when the node's threads have stopped. */
    void onClose()
    {
        if (records.isIncomplete())
        {
            writer.execute(this::save);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AlarmKind;

/** Opens a replica again if the files of its state machine are damaged. For one thread. */
public final class StateRepairs implements Runnable
{
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);
    /** A disk that keeps damaging files must not keep a replica restarting. */
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    /** How long the alarm outlasts a repair, as for a journal. */
    private static final long SUSPECT_NS = TimeUnit.HOURS.toNanos(1);

    private record Repair(long atNs, long atMs)
    {
    }

    private final ReplicaManager manager;
    private final Map<Integer, Repair> repairs = new HashMap<>();
    private long checkedNs;

    public StateRepairs(final ReplicaManager manager)
    {
        this.manager = manager;
        checkedNs = manager.environment().nanoTime();
    }

    @Override
    public void run()
    {
        final long nowNs = manager.environment().nanoTime();
        if (nowNs - checkedNs >= CHECK_NS)
        {
            checkedNs = nowNs;
            manager.logs().stream().filter(NamedReplica::isRunning).forEach(log -> check(log, nowNs));
        }
    }

    private void check(final NamedReplica log, final long nowNs)
    {
        final Repair last = repairs.get(log.plan().id());
        final MemberMetrics metrics = log.metrics();
        // Alone, a replica serves what is intact. After a restart, it would wait for a peer and serve nothing.
        final boolean hearsPeer = MemberSet.size(metrics.get(Metric.HEARS)) > 1;
        if (log.isStateDamaged() && hearsPeer && (last == null || nowNs - last.atNs >= RETRY_NS))
        {
            repairs.put(log.plan().id(), new Repair(nowNs, manager.environment().time()));
            log.report(new IOException("a file of its state has changed on disk since it was written. The replica " +
                "restarts, and rebuilds the file from its journal or from another replica. Check the disk"));
            // A failure is the new replica's fault, and is reported as such.
            final Future<?> unused = manager.reopen(log.plan(), () -> {});
        }
        else if (last != null && nowNs - last.atNs >= SUSPECT_NS)
        {
            repairs.remove(log.plan().id());
            metrics.alarms().clear(AlarmKind.DAMAGED_DATA);
        }
        else if (last != null && !metrics.alarms().isRaised(AlarmKind.DAMAGED_DATA) &&
            metrics.get(Metric.CAUGHT_UP) == 1)
        {
            metrics.set(Metric.DAMAGE_TIME, Math.max(last.atMs, metrics.get(Metric.DAMAGE_TIME)));
            metrics.alarms().raise(AlarmKind.DAMAGED_DATA,
                "a file of its state was damaged on disk and has been repaired");
        }
    }
}

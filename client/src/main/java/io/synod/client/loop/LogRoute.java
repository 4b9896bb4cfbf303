// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.ClusterMembers;

/**
 * Tracks which members have the replicas of a named log, for all connections of a process to that log. The route's
 * owner looks the replicas up in the catalog, and the replicas report their own membership changes. Requests wait until
 * the first {@link #update}. Thread-safe.
 */
public final class LogRoute
{
    private static final long FIRST_LOOKUP_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_LOOKUP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A log and its replicas. Each change makes a new instance, so connections compare references.
     *
     * @param id       0 until it is known.
     * @param replicas as in {@link MemberSet}.
     */
    record Location(int id, long replicas)
    {
    }

    /** What {@link #refuseIfFailed} throws. The failure affects only one log, not the whole client. */
    public static final class Failure extends SynodException
    {
        private static final long serialVersionUID = 1;

        private Failure(final Reason reason, final String message)
        {
            super(reason, message);
        }
    }

    private final String name;
    private final Runnable onLost;
    private volatile Location location = new Location(0, MemberSet.EMPTY);
    /** Null while the log can be used. */
    private volatile Failure failure;

    /** The log's formation id as first reported, or 0. The id changes when the log is restored or recovered. */
    private final AtomicLong formation = new AtomicLong();
    private volatile long lastFormation;
    /** The value of {@link MemberDirectory#replacedBy} when the log was looked up. */
    private volatile long cluster;
    private volatile boolean outlivesCluster;

    // Guarded by this object's monitor.

    private int epoch;
    private long reported = MemberSet.EMPTY;
    private long lookupIntervalNs = FIRST_LOOKUP_INTERVAL_NS;
    private boolean wasLookedUp;
    private long lookupDueNs;

    /**
     * Creates a route that has no log id and no replicas yet.
     *
     * @param onLost called while a connection finds no leader, first after about 100 ms and then up to once a second.
     *               The log may have moved, or may have been dropped. Runs on the loop, so it must neither
     *               block nor throw.
     */
    public LogRoute(final String name, final Runnable onLost)
    {
        this.name = name;
        this.onLost = onLost;
    }

    /**
     * Sets the log's id and its replicas. The catalog may lag, so the route also keeps the replicas that the log itself
     * last reported. Has no effect after {@link #fail}.
     *
     * @param id       at least 1, and the same in each call.
     * @param replicas member ids, as in {@link MemberSet}.
     */
    public synchronized void update(final int id, final long replicas)
    {
        if (id < 1 || location.id() != 0 && location.id() != id)
        {
            throw new IllegalArgumentException("log '" + name + "' with id " + location.id() + " cannot get id " + id);
        }
        moveTo(new Location(id, replicas | reported));
    }

    private void moveTo(final Location next)
    {
        if (failure == null && !next.equals(location))
        {
            location = next;
        }
    }

    /**
     * Ends all use of the log: its futures fail, and its appenders and subscriptions throw on their next poll. Only the
     * first call has an effect.
     */
    public synchronized void fail(final Reason reason, final String message)
    {
        if (failure == null)
        {
            failure = new Failure(reason, message);
            location = new Location(location.id(), MemberSet.EMPTY);
        }
    }

    /** Keeps this route usable if the cluster is replaced. Use it for a log whose id is fixed, such as the catalog. */
    public void outliveCluster()
    {
        outlivesCluster = true;
    }

    /** Sets the cluster in which the log was looked up. */
    public void belongTo(final ClientLoop loop)
    {
        cluster = loop.replacedBy();
    }

    void checkCluster(final long presentCluster)
    {
        if (presentCluster != cluster)
        {
            onReplaced();
        }
    }

    void onFormation(final long reportedFormation)
    {
        lastFormation = reportedFormation;
        formation.compareAndSet(0, reportedFormation);
        if (formation.get() != reportedFormation)
        {
            onReplaced();
        }
    }

    /** Returns the formation id that a replica has reported last; 0 before the first report. */
    public long lastFormation()
    {
        return lastFormation;
    }

    /** Fails this route when the cluster or the log was replaced, because the id may then belong to a different log. */
    public void onReplaced()
    {
        if (!outlivesCluster && failure == null)
        {
            fail(Reason.CLUSTER_REPLACED, "the members now belong to a new cluster, perhaps restored from a backup, " +
                "or the log was recovered: call log(\"" + name + "\") again to use the log that has this name now");
        }
    }

    public String name()
    {
        return name;
    }

    /** Returns 0 before the first {@link #update}. */
    public int id()
    {
        return location.id();
    }

    /** The members that connections use, as a {@link MemberSet}. */
    public long replicas()
    {
        return location.replicas();
    }

    public boolean hasFailed()
    {
        return failure != null;
    }

    /** Throws what was passed to {@link #fail}, if anything. */
    public void refuseIfFailed()
    {
        final Failure known = failure;
        if (known != null)
        {
            throw new Failure(known.reason(), known.getMessage());
        }
    }

    Location location()
    {
        return location;
    }

    synchronized void onMembers(final ClusterMembers members)
    {
        if (members.epoch() > epoch)
        {
            epoch = members.epoch();
            reported = members.voters() | members.learners();
            moveTo(new Location(location.id(), reported));
        }
    }

    /** Called when a connection has found a leader after it had none. */
    synchronized void onLeader()
    {
        lookupIntervalNs = FIRST_LOOKUP_INTERVAL_NS;
    }

    /** Called when a connection has found no leader in two consecutive checks. */
    void onNoLeader(final long nowNs)
    {
        if (claimLookup(nowNs))
        {
            onLost.run();
        }
    }

    private synchronized boolean claimLookup(final long nowNs)
    {
        if (failure != null || wasLookedUp && nowNs - lookupDueNs < 0)
        {
            return false;
        }
        wasLookedUp = true;
        lookupDueNs = nowNs + lookupIntervalNs;
        lookupIntervalNs = Math.min(2 * lookupIntervalNs, MAX_LOOKUP_INTERVAL_NS);
        return true;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.concurrent.atomic.AtomicLong;

import io.synod.StateLimit;

/**
 * Sums the heap that the state machines of a node's logs use, and reports to each machine how much the others use. Only
 * a leader acts on that figure, and only before it appends a command. Members with different totals therefore still
 * agree on each command's outcome. This class also limits the number of replicas, each of which needs some heap
 * regardless of its state. Thread-safe.
 */
public final class HeapBudget
{
    /** The heap of a replica without its state. An idle one with a store takes about 90 KiB. */
    static final long REPLICA_BYTES = 96 << 10;

    // The following constants are fractions of the heap. The fraction for the states of all logs together, 0.6, is set
    // in HeapShare.

    /** Heap that replicas use beyond this fraction is deducted from the heap that states may use. */
    private static final double REPLICAS_BESIDE_STATES = 0.15;
    private static final double MAX_REPLICAS = 0.5;
    private static final double MAX_FOR_NEW_LOGS = 0.75;
    /**
     * The limit for replicas of existing logs. It is higher than for new logs, so that the members of a full cluster
     * can take over some replicas from a member that is removed.
     */
    private static final double MAX_FOR_MOVED_LOGS = 0.85;

    private final long heapBytes;
    private final AtomicLong total = new AtomicLong();
    private volatile int replicas;

    /** {@code heapBytes} is the heap that is available to all state machines together. */
    public HeapBudget(final long heapBytes)
    {
        this.heapBytes = heapBytes;
    }

    public long heapBytes()
    {
        return heapBytes;
    }

    /** Sets the number of replicas of named logs on this node. */
    public void onReplicas(final int count)
    {
        replicas = count;
    }

    /** The number of replicas beyond which new logs are rejected, however small their states are. */
    public int maxReplicas()
    {
        return (int)Math.min(Integer.MAX_VALUE, (long)(heapBytes * MAX_REPLICAS) / REPLICA_BYTES);
    }

    /** The number of bytes that the state of a new log may use. */
    public long freeForNewLogs()
    {
        return Math.max(0, (long)(heapBytes * MAX_FOR_NEW_LOGS) - replicas * REPLICA_BYTES - total.get());
    }

    /**
     * Returns why the node has no heap for one more replica, or null if it has enough. The limit depends on whether the
     * log is new.
     */
    public String refusalOfReplica(final boolean isNewLog)
    {
        final int count = replicas;
        final long needed = (count + 1) * REPLICA_BYTES + total.get();
        final boolean fits = isNewLog ?
            count < maxReplicas() && needed <= heapBytes * MAX_FOR_NEW_LOGS : needed <= heapBytes * MAX_FOR_MOVED_LOGS;
        return fits ? null : "no heap for another replica: " + count + " replicas and " + (total.get() >> 20) +
            " MiB of state fill its share of " + (heapBytes >> 20) + " MiB; drop logs that are not in use, or " +
            "restart the member with a larger -Xmx";
    }

    /**
     * Replaces one state's previous heap usage ({@code counted}) in the total with its current usage. Reports the other
     * logs' usage to {@code limit}, and returns the current usage.
     */
    long update(final StateLimit limit, final long counted)
    {
        final long used = Math.max(0, limit.heapBytes());
        final long all = used == counted ? total.get() : total.addAndGet(used - counted);
        final long replicaBytes = replicas * REPLICA_BYTES - (long)(heapBytes * REPLICAS_BESIDE_STATES);
        limit.onOtherLogsHeap(all - used + Math.max(0, replicaBytes));
        return used;
    }

    void release(final long counted)
    {
        total.addAndGet(-counted);
    }
}

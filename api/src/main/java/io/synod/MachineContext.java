// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.concurrent.ScheduledExecutorService;

/**
 * Gives a state machine access to the named log and the member that it runs on. Each replica has its own context. All
 * methods are thread-safe. The replicated state may depend only on what is the same on every member: the log's name,
 * id, state machine kind and properties.
 */
public interface MachineContext
{
    /** Returns the log's name. */
    String logName();

    /** Returns the log's id, which no other log of the cluster ever has. */
    int logId();

    /**
     * Returns the log's options. The state machine kind and the properties never change. {@link NamedLogs#alter} can
     * change the other options, and each member sees such a change at a different point of the log.
     */
    LogOptions options();

    /** Returns the id of the member that runs this replica. */
    int memberId();

    /**
     * Returns the cluster's named logs, accessed through this node. Never wait for a log in a method of the state
     * machine: the state machines of all named logs share a thread, and a call that waits delays the others.
     */
    NamedLogs logs();

    /** Returns whether this replica currently leads its log. The answer may be out of date when the call returns. */
    boolean isLeader();

    /**
     * Returns whether the state machine that is being created is a spare instance. A member restores a replica's first
     * snapshot into such an instance, to prove that the snapshot works before the log is truncated. The instance gets
     * {@code onStart}, but no commands or queries. It never leads, and its executor discards all tasks. It must share
     * no state and no files with the real instance. It exists only if the kind {@link MachineKind#allowsTrial}.
     */
    default boolean isTrial()
    {
        return false;
    }

    /**
     * Returns an executor for this replica's background work. It runs tasks one at a time. Other replicas share it, so
     * tasks must not block, and it must not be shut down. The node logs and counts what a task throws; a periodic task
     * that throws is not run again. In a simulation the executor runs in virtual time.
     */
    default ScheduledExecutorService executor()
    {
        return MachineExecutor.SHARED;
    }

    /**
     * Shows a reader's lag in {@code synod status}, on the status page and in the metrics, while this replica leads.
     *
     * @param reader   a short description, such as {@code group billing}.
     * @param commands how many commands the reader has yet to process; negative to remove the reader.
     */
    default void reportLag(final String reader, final long commands)
    {
        // Simulations do not show lags.
    }

    /**
     * Shows a reader's lag as unknown, in place of the last value, until the next call of {@link #reportLag}.
     *
     * @param reader a short description, such as {@code group billing}.
     */
    default void reportUnknownLag(final String reader)
    {
        reportLag(reader, -1);
    }

    /**
     * Reports that failures have stopped a reader. This appears in the same places as the lag from {@link #reportLag}.
     *
     * @param reader     a short description, such as {@code group billing}.
     * @param partitions the number of partitions or logs in which the reader has stopped; 0 if there is none.
     */
    default void reportStoppedPartitions(final String reader, final int partitions)
    {
        // Simulations do not show stopped readers.
    }

    /**
     * Registers an action for when this replica closes: the log was dropped or moved, the replica failed, or the node
     * is closing.
     *
     * @param action runs once, and must not block.
     */
    void onClose(Runnable action);
}

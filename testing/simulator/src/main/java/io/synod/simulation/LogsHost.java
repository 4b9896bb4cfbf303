// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

import org.agrona.concurrent.NanoClock;

import io.synod.NamedLogs;

/** The simulated process of a program in a {@link LogsSimulation}. Each restart of the program gets a new instance. */
public interface LogsHost
{
    /**
     * Returns the program's number, which counts from 1 and stays the same across restarts. Returns 0 for the {@code
     * atStart} and {@code atEnd} programs.
     */
    int number();

    /**
     * Returns this process's access to the logs. Appending, submitting and querying are supported, and never block. A
     * simulation with consensus also supports subscriptions, which must be polled without a timeout.
     */
    NamedLogs logs();

    /** Returns an executor that runs tasks one at a time, in virtual time. */
    ScheduledExecutorService executor();

    /** Returns a monotonic clock in virtual time. All programs share it, so their timestamps are comparable. */
    NanoClock clock();

    /** Returns a random number generator that is derived from the seed. */
    Random random();

    /** Returns whether faults may still begin. That period lasts a few seconds; programs can work until it ends. */
    boolean isFaultPeriod();

    /**
     * Returns a future that completes after some virtual time.
     *
     * @param duration how long to wait.
     */
    CompletableFuture<Void> after(Duration duration);

    /**
     * Writes a line to the trace.
     *
     * @param what the event to record.
     */
    void tell(String what);

    /**
     * Returns an object that all programs of a run share.
     *
     * @param type  the object's type. There is one object per type.
     * @param first creates the object when it is first requested in a run.
     * @param <T>   the object's type.
     */
    <T> T shared(Class<T> type, Supplier<? extends T> first);

    /**
     * Crashes the leader of a log, and leaves the log without one for some time.
     *
     * @param log      the log's name.
     * @param duration how long the log has no leader: a brief time simulates a failover, and a long time a lost quorum.
     */
    void stopLeader(String log, Duration duration);

    /**
     * Returns the sequence of the last command that a log has decided, as a backup would record it.
     *
     * @param log the log's name.
     */
    long lastSequence(String log);

    /**
     * Restores the cluster from a backup: removes the end of each log, drops the logs that are not in {@code
     * sequences}, and restarts all replicas. Commands in flight end with an unknown outcome.
     *
     * @param sequences maps each log's name to the sequence of the last command to keep.
     * @throws UnsupportedOperationException unless the simulation runs {@link LogsSimulation#withoutConsensus}.
     */
    void restore(Map<String, Long> sequences);
}

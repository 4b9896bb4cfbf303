// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.Random;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

import org.agrona.concurrent.NanoClock;

import io.synod.OrderedLog;
import io.synod.simulator.ProgramLog;

/**
 * The simulated process in which a {@link Program} runs. Each restart of the program gets a new instance. An instance
 * returns the same log, executor, clock and random generator on every call.
 */
public interface ProgramHost
{
    /** Returns the program's number, counting from 1. It stays the same when the program restarts after a crash. */
    int number();

    /**
     * Returns this process's {@link OrderedLog}. It supports {@code submit}, {@code append}, {@code publish},
     * {@code query}, {@code subscribe}, {@code listen} and {@code close}. It has no appenders, queriers or producers,
     * and no start that needs a lookup; those throw {@link UnsupportedOperationException}.
     */
    ProgramLog log();

    /** Returns an executor that runs tasks one at a time, in virtual time. Do not block on its futures. */
    ScheduledExecutorService executor();

    /**
     * Returns this process's monotonic clock, whose readings are meaningless in other processes. Its rate differs from
     * that of other clocks by up to one sixteenth, and it keeps running while the process is paused.
     */
    NanoClock clock();

    /** Returns a random number generator that is derived from the seed. */
    Random random();

    /**
     * Writes a line to the run's trace, which is shown on failure.
     *
     * @param what the event to record.
     */
    void tell(String what);

    /**
     * Returns whether this process is alive, even if paused. A check that spans several programs can use this to ignore
     * the state of a dead process.
     *
     * @return false if the process has crashed or its program has finished.
     */
    boolean isAlive();

    /**
     * Returns a counter that increases when a backup is taken, and again when the cluster is restored from it ({@link
     * Simulation#restores}). So the counter is odd between a backup and its restore, and the restore loses the work
     * done in that time.
     *
     * @return 0 before the first backup.
     */
    default int restorePhase()
    {
        return 0;
    }

    /**
     * Returns an object that all programs of a run share, for checks such as whether two of them hold the same lock.
     *
     * @param type  the object's type. There is one object per type.
     * @param first creates the object when it is first requested in a run.
     * @param <T>   the object's type.
     * @return the same object for all programs of a run, and a new one in each run.
     */
    <T> T shared(Class<T> type, Supplier<? extends T> first);
}

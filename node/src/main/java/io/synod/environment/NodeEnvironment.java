// SPDX-License-Identifier: Apache-2.0
package io.synod.environment;

import java.nio.file.Path;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;

import io.synod.backup.Disks;

/**
 * Gives a node its time, randomness, threads and storage. The simulator passes its own, so that a seed determines a
 * whole run. Small files need no method here: a {@link Path} brings its file system along.
 */
public interface NodeEnvironment extends NanoClock, EpochClock, Disks
{
    /** The operating system's. */
    NodeEnvironment SYSTEM = new SystemEnvironment();

    /** Repeats a step on a thread of its own. */
    interface Loop
    {
        void start();

        /** Runs the next step at once. Any thread may call this. */
        void wake();

        /** Ends the loop after the current step, without waiting for that. */
        void stop();
    }

    /** Returns a wall clock for one thread that is cheap enough to read in each duty cycle. */
    EpochNanoClock newWallClock();

    /** The size of the file system with this directory; 0 if it is unknown. */
    long totalBytes(Path directory);

    /** The free space in the file system with this directory; negative if it is unknown. */
    long usableBytes(Path directory);

    /** Creates daemon threads that run one job each. */
    ThreadFactory newThreads(String name);

    /** Creates a pool whose threads end when idle. After a shutdown it discards tasks. */
    ThreadPoolExecutor newPool(String name, int threads, Consumer<Throwable> errors);

    /** Creates a scheduler with one thread, which ends when idle. */
    ScheduledExecutorService newScheduler(String name);

    /** {@code step} gets the time, and returns the nanoseconds until the next step. An exception ends the loop. */
    Loop newLoop(String name, LongUnaryOperator step, Consumer<Throwable> faults);
}

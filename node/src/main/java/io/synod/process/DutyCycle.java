// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.transport.aeron.TransportDriver;

/** The thread that runs the media driver and the node's replicas. */
final class DutyCycle implements Agent
{
    /** After moving this many bytes in a step, the media driver may have more to send. */
    private static final int MANY_BYTES = 4096;

    /** More than the heartbeats and keep-alives of one step. */
    private static final int TRANSFER_BYTES = 1024;

    private final TransportDriver driver;
    private final ReplicaDuty replicas;
    private final NanoClock nanoClock;
    private final EpochNanoClock epochClock;
    private final String name;
    private final AtomicLong steps = new AtomicLong();
    private volatile Path threadPath;
    private boolean isActive;

    DutyCycle(
        final TransportDriver driver,
        final ReplicaDuty replicas,
        final NanoClock nanoClock,
        final EpochNanoClock epochClock,
        final String name)
    {
        this.driver = driver;
        this.replicas = replicas;
        this.nanoClock = nanoClock;
        this.epochClock = epochClock;
        this.name = name;
    }

    @Override
    public void onStart()
    {
        replicas.onStart();
        try
        {
            threadPath = Path.of("/proc").resolve(Files.readSymbolicLink(Path.of("/proc/thread-self")));
        }
        catch (final IOException | UnsupportedOperationException ex)
        {
            // Only Linux has this.
            threadPath = null;
        }
    }

    /** A counter that changes unless this thread is stalled. For any thread. */
    long steps()
    {
        return steps.getAcquire();
    }

    /** This thread's directory in {@code /proc}; null on systems other than Linux. */
    Path threadPath()
    {
        return threadPath;
    }

    @Override
    public int doWork()
    {
        steps.setRelease(steps.getPlain() + 1);
        final long nowNs = nanoClock.nanoTime();
        driver.busy(replicas.isBusy());
        final int moved = driver.doWork();
        final int workCount = replicas.doWork(nowNs, epochClock.nanoTime());
        // With one command in flight, only the fsync is left, and it need not wait for the syncer's thread.
        final boolean isIdle =
            workCount == replicas.peerFragments() && (moved == 0 || moved < MANY_BYTES && !replicas.isBusy());
        final int forced = replicas.force(isIdle);
        if (forced > 0)
        {
            // The leader is waiting for this vote, so queue it before the driver's next iteration.
            replicas.doWork(nanoClock.nanoTime(), epochClock.nanoTime());
        }
        isActive = replicas.takeActive() || moved >= TRANSFER_BYTES;
        final int allWork = moved + workCount + forced;
        if (allWork > 0 || !replicas.isGathering())
        {
            return allWork;
        }
        // Do not sleep: commands may be waiting unpolled, and nothing would wake this thread for them.
        YieldingIdleStrategy.INSTANCE.idle();
        return 1;
    }

    /** Whether the last step had more to do than heartbeats and keep-alives. */
    boolean isActive()
    {
        return isActive;
    }

    @Override
    public void onClose()
    {
        replicas.onClose();
    }

    @Override
    public String roleName()
    {
        return name;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.agrona.ErrorHandler;

import io.synod.support.Daemon;
import io.synod.transport.keys.SessionPair;

/**
 * Makes the JIT compile AES-GCM before the first burst of traffic. HotSpot uses the CPU's AES and carry-less
 * multiplication instructions only in code that C2 has compiled, which takes thousands of calls. Until then, the cipher
 * is about 50 times slower. The warm-up mostly encrypts small datagrams, which advance the JIT's call counters as much
 * as large ones and cost far less.
 * <p>
 * One background thread works in short slices, and only while a media driver with credentials is open. It stops after a
 * fixed number of slices, or after {@link #MAX_DATAGRAMS} datagrams. Reaching that count first shows that the cipher
 * has been compiled, because uncompiled code is too slow for it.
 */
final class CipherWarmUp
{
    static final int MAX_DATAGRAMS = 60_000;
    static final CipherWarmUp OF_THIS_JVM = new CipherWarmUp(
        TimeUnit.SECONDS.toNanos(1), hasC2(System.getProperty("java.vm.info", "")) ? 1000 : 0);

    private static final long SLICE_NS = TimeUnit.MICROSECONDS.toNanos(500);
    /**
     * The pause between slices, which leaves the CPU to the compilers. It must be short: HotSpot drops a method from
     * its compile queue if it is not called for 50 ms.
     */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final int MAX_LENGTH = 8192;

    private final long delayNs;
    /** The warm-up thread, or null if none is running. It owns the next three fields while it runs. */
    private Thread thread;
    private int slicesLeft;
    private int datagrams;
    private SessionPair pair;
    private int users;

    /** Creates a warm-up that begins after a delay, so that it does not slow down startup or short-lived commands. */
    CipherWarmUp(final long delayNs, final int maxSlices)
    {
        this.delayNs = delayNs;
        slicesLeft = maxSlices;
    }

    /** Whether the JVM uses C2. False for {@code -XX:TieredStopAtLevel=1}, {@code -Xint} and their equivalents. */
    private static boolean hasC2(final String vmInfo)
    {
        return !vmInfo.contains("emulated-client") && !vmInfo.contains("interpreted mode");
    }

    /** Starts or resumes the warm-up, if incomplete. Close the result exactly once, when done with the cipher. */
    synchronized AutoCloseable request(final ErrorHandler errorHandler)
    {
        if (thread == null && !isComplete())
        {
            final Thread started = new Daemon("synod-warm-up").newThread(() -> run(errorHandler));
            started.start();
            thread = started;
        }
        users++;
        return this::release;
    }

    private synchronized void release()
    {
        if (--users == 0)
        {
            LockSupport.unpark(thread);
        }
    }

    private void run(final ErrorHandler errorHandler)
    {
        LockSupport.parkNanos(delayNs);
        while (continues())
        {
            try
            {
                runSlice();
            }
            catch (final RuntimeException | OutOfMemoryError ex)
            {
                slicesLeft = 0;
                errorHandler.onError(new IllegalStateException(
                    "cannot warm up the cipher, so encryption is slow for the first few thousand datagrams", ex));
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private synchronized boolean continues()
    {
        if (users == 0 || isComplete())
        {
            thread = null;
            pair = null;
        }
        return thread != null;
    }

    private boolean isComplete()
    {
        return slicesLeft == 0 || datagrams == MAX_DATAGRAMS;
    }

    private void runSlice()
    {
        if (pair == null)
        {
            pair = new SessionPair(MAX_LENGTH);
        }
        final long startNs = System.nanoTime();
        do
        {
            pair.seal(lengthOf(datagrams));
            pair.open();
        }
        while (++datagrams < MAX_DATAGRAMS && System.nanoTime() - startNs < SLICE_NS);
        slicesLeft--;
    }

    /**
     * Returns a datagram's length: mostly short, with and without a partial last block. A few are long, because newer
     * JDKs have separate code for long inputs.
     */
    private static int lengthOf(final int datagram)
    {
        return datagram % 509 == 0 ? MAX_LENGTH : (datagram % 5 == 0 ? 512 : 8) + datagram % 8 * 8;
    }

    /** How many datagrams were encrypted and decrypted. Exact only while no thread is running. */
    synchronized int datagrams()
    {
        return datagrams;
    }

    synchronized boolean isRunning()
    {
        return thread != null;
    }
}

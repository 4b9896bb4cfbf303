// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.aeron.CncFileDescriptor;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * The state of a media driver, read from its {@code cnc.dat}. Unlike Aeron's check, this never waits for an unfinished
 * file, because a process that was killed during startup never finishes it.
 *
 * @param pid         the process id; 0 if it is not known yet.
 * @param heartbeatMs the time of the last heartbeat by the driver's clock; 0 before the first, and negative after
 *                    shutdown.
 */
record DriverFile(boolean isReady, long pid, long heartbeatMs)
{
    private static final DriverFile NONE = new DriverFile(false, 0, 0);

    /** A driver writes a heartbeat each second. */
    private static final long FRESH_MS = 2_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * Reads the file without mapping it, which would use memory for pages that were never written. If the file is
     * missing or incomplete, the result's {@code isReady} is false.
     */
    static DriverFile read(final Path directory)
    {
        try (FileChannel channel =
            FileChannel.open(directory.resolve(CncFileDescriptor.CNC_FILE), StandardOpenOption.READ))
        {
            final UnsafeBuffer head = read(channel, 0, CncFileDescriptor.META_DATA_LENGTH);
            final boolean isReady = head.getInt(CncFileDescriptor.cncVersionOffset(0)) != 0;
            final long beatOffset = CncFileDescriptor.META_DATA_LENGTH +
                head.getInt(CncFileDescriptor.toDriverBufferLengthOffset(0)) -
                (long)RingBufferDescriptor.TRAILER_LENGTH + RingBufferDescriptor.CONSUMER_HEARTBEAT_OFFSET;
            return new DriverFile(isReady, CncFileDescriptor.pid(head),
                isReady ? read(channel, Math.max(0, beatOffset), Long.BYTES).getLong(0) : 0);
        }
        catch (final IOException notThere)
        {
            return NONE;
        }
    }

    /** Reads a part of the file. Bytes after its end are zero. */
    private static UnsafeBuffer read(final FileChannel channel, final long position, final int length)
        throws IOException
    {
        final ByteBuffer bytes = ByteBuffer.allocate(length);
        int count = 0;
        while (bytes.hasRemaining() && count >= 0)
        {
            count = channel.read(bytes, position + bytes.position());
        }
        return new UnsafeBuffer(bytes.array());
    }

    /**
     * Waits until a driver runs in a directory. If the driver's process is not visible to this one, or its clock
     * differs from the wall clock, the driver is detected only by its next heartbeat. Returns false if no driver ran
     * within the timeout, or if this thread was interrupted.
     */
    static boolean awaitRunning(final Path directory, final long timeoutMs)
    {
        final long startNs = System.nanoTime();
        DriverFile before = NONE;
        while (true)
        {
            final DriverFile now = read(directory);
            if (now.isSurelyRunning() || now.hasBeatenSince(before))
            {
                return true;
            }
            before = now;
            if (System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(timeoutMs))
            {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
            if (Thread.currentThread().isInterrupted())
            {
                return false;
            }
        }
    }

    /** Whether the driver is ready and was not closed. */
    boolean isOpen()
    {
        return isReady && heartbeatMs > 0;
    }

    /** Whether the last heartbeat is at most two heartbeat intervals plus a tolerance old, by the wall clock. */
    boolean isFresh(final long toleranceMs)
    {
        return isOpen() && Math.abs(System.currentTimeMillis() - heartbeatMs) <= FRESH_MS + toleranceMs;
    }

    private boolean isSurelyRunning()
    {
        return isFresh(0) && ProcessHandle.of(pid).isPresent();
    }

    private boolean hasBeatenSince(final DriverFile before)
    {
        return isOpen() && before.isOpen() && pid == before.pid && heartbeatMs != before.heartbeatMs;
    }
}

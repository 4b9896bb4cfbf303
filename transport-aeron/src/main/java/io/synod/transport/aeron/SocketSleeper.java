// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;

import io.synod.transport.driver.ReadyFlag;
import io.synod.transport.driver.SocketWatcher;

/**
 * A {@link Sleeper} for the thread that runs a media driver, which also wakes when a datagram arrives. Polling instead
 * would cost CPU time and add latency. This class also reports which sockets are readable: a member has one for each
 * peer and client, and reading every socket in every iteration would nearly always waste a system call.
 */
final class SocketSleeper extends Sleeper implements SocketWatcher, AutoCloseable
{
    private final Selector selector = open();
    /** Whether a sleep or {@link #pollWakeUp} has just updated the readiness flags. */
    private boolean hasJustSlept;
    private volatile boolean isWoken = true;

    @Override
    public ReadyFlag register(final DatagramChannel socket)
    {
        try
        {
            final ReadyFlag flag = new ReadyFlag();
            socket.register(selector, SelectionKey.OP_READ, flag);
            return flag;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("cannot wait for datagrams", ex);
        }
    }

    /**
     * Updates the readiness flags. Call this before the media driver reads its sockets. It skips the system call if a
     * sleep has just updated them, or is about to.
     */
    void listen()
    {
        if (!hasJustSlept && !isPrepared())
        {
            select(0);
        }
        hasJustSlept = false;
    }

    @Override
    boolean pollWakeUp()
    {
        if (takeWakeUp())
        {
            return true;
        }
        hasJustSlept = select(0) > 0;
        return hasJustSlept;
    }

    @Override
    boolean takeWakeUp()
    {
        if (!isWoken)
        {
            return false;
        }
        isWoken = false;
        // With this memory barrier, the next step sees the work of each thread that has found the flag still set.
        VarHandle.fullFence();
        return true;
    }

    @Override
    void recordWakeUp()
    {
        if (!isWoken)
        {
            isWoken = true;
        }
    }

    @Override
    public void forgetClosed()
    {
        // The selection would consume a wake-up, so the thread must announce its sleep again.
        cancel();
        select(0);
    }

    /** Rounds the timeout down to whole milliseconds, with a minimum of one. */
    @Override
    public void sleep(final long maxNs)
    {
        select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(maxNs)));
        hasJustSlept = true;
    }

    private static void onReady(final SelectionKey key)
    {
        ((ReadyFlag)key.attachment()).setReady();
    }

    private static Selector open()
    {
        try
        {
            return Selector.open();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("no selector for the sockets of the media driver", ex);
        }
    }

    private int select(final long maxMs)
    {
        try
        {
            return maxMs == 0 ?
                selector.selectNow(SocketSleeper::onReady) : selector.select(SocketSleeper::onReady, maxMs);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("cannot wait for datagrams", ex);
        }
        catch (final ClosedSelectorException ex)
        {
            // The media driver has been closed, which this thread is about to notice.
            return 0;
        }
    }

    @Override
    void unpark(final Thread sleeping)
    {
        selector.wakeup();
    }

    @Override
    public void close()
    {
        CloseHelper.close(selector);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;

import io.synod.CommandHandler;
import io.synod.protocol.Verify;

/**
 * A {@link CommandSource} and the subscriptions that read it. At first it has one reader, and delivers directly to its
 * handler. Once it is shared, a reader that has nothing left to read <i>fills</i> the ring for all. No application code
 * runs while a thread has taken the source, so a slow handler delays no other reader.
 */
final class SharedSource implements CommandHandler
{
    /** A ring that has had no new command for this long gives up its memory, once all readers are at its end. */
    static final long IDLE_NS = 2_000_000_000L;
    /** A reader does not fill the ring if another has done so since its last poll, and within this time. */
    private static final long TURN_NS = 200_000L;
    private static final long TAKEN_WAIT_NS = 1_000_000L;
    private static final int BACKLOG_BYTES = RingBudget.MIN_CAPACITY / 4;

    final CommandSource source;
    private final AtomicBoolean isTaken = new AtomicBoolean();
    /** Null once the source is shared, because it may then outlive its first reader. */
    private CommandHandler direct;
    /** Null until the source is shared. */
    private volatile CommandRing ring;
    private volatile Reader[] readers = {};
    /** What the last poll of the source threw; null if it succeeded. */
    private volatile RuntimeException failure;
    private volatile long filledNs;
    private int filledBytes;
    /** The ring's end at the last {@link #fill}, and since when it has been there. */
    private long idleEnd;
    private long idleSinceNs;

    SharedSource(
        final CommandSource.Opener opener, final long fromSequence, final long formation, final CommandHandler direct)
    {
        this.direct = direct;
        source = opener.open(fromSequence, formation, this);
    }

    /** Null while the source has one reader, which polls it directly. */
    CommandRing ring()
    {
        return ring;
    }

    /** Makes the source deliver to a ring. Its only reader calls this, between two polls. */
    void share(final RingBudget budget)
    {
        Verify.that(ring == null, "a source is shared once");
        final CommandRing allocated = budget.allocate(source.nextSequence());
        source.onArrival(this::wakeAll);
        direct = null;
        ring = allocated;
    }

    /**
     * Whether a reader at this position can join. It may be ahead of the ring by a quarter of the ring's commands,
     * because the readers of two streams are rarely at the same command.
     */
    boolean accepts(final long sequence)
    {
        final CommandRing recent = ring;
        if (recent == null || failure != null || source.hasEnded())
        {
            return false;
        }
        final long first = recent.first();
        final long end = recent.end();
        return sequence >= first && sequence - end <= (end - first) / 4;
    }

    Reader[] readers()
    {
        return readers;
    }

    synchronized void add(final Reader reader)
    {
        readers = ArrayUtil.add(readers, reader);
    }

    synchronized void remove(final Reader reader)
    {
        readers = ArrayUtil.remove(readers, reader);
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        final CommandRing recent = ring;
        if (recent == null)
        {
            direct.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
            return;
        }
        // The ring stores no sequences, so a gap would give every later command a wrong one.
        Verify.that(sequence == recent.end(), "a source continues its ring", sequence, recent.end());
        filledBytes += recent.add(timeNs, sessionId, buffer, offset, length);
        if (filledBytes >= recent.capacity() / 4)
        {
            // Leave most of the ring to the readers that are a little behind.
            source.pause();
        }
    }

    /**
     * Polls the source, unless another reader is doing so or has just done so. Returns whether it has received so much
     * that more is probably waiting.
     */
    boolean fill(final Reader reader, final long nowNs)
    {
        final long lastNs = filledNs;
        if (lastNs != reader.seenFilledNs && nowNs - lastNs < TURN_NS)
        {
            // A thread that polls many subscriptions in a loop thus polls the transport once per pass.
            reader.seenFilledNs = lastNs;
            return false;
        }
        if (isTaken.get())
        {
            return false;
        }
        filledNs = nowNs;
        reader.seenFilledNs = nowNs;
        if (!isTaken.compareAndSet(false, true))
        {
            return false;
        }
        clearIfIdle(nowNs);
        return fillAndRelease() >= BACKLOG_BYTES;
    }

    private void clearIfIdle(final long nowNs)
    {
        if (idleEnd != ring.end())
        {
            idleEnd = ring.end();
            idleSinceNs = nowNs;
        }
        else if (nowNs - idleSinceNs >= IDLE_NS)
        {
            idleSinceNs = nowNs;
            for (final Reader reader : readers)
            {
                if (reader.position.getOpaque() >= ring.first() && reader.position.getOpaque() < idleEnd)
                {
                    return;
                }
            }
            ring.clear();
        }
    }

    /** Returns the bytes added to the ring. */
    private int fillAndRelease()
    {
        final long before = ring.end();
        filledBytes = 0;
        try
        {
            source.poll(Integer.MAX_VALUE);
            failure = null;
            return filledBytes;
        }
        catch (final RuntimeException ex)
        {
            failure = ex;
            return 0;
        }
        finally
        {
            isTaken.set(false);
            if (ring.end() != before || failure != null)
            {
                wakeAll();
            }
        }
    }

    /** Why the command at the ring's end cannot be read; null if nothing is known to prevent it. */
    RuntimeException failure()
    {
        return failure;
    }

    private boolean hasNews(final Reader reader)
    {
        return ring.end() > reader.position.getOpaque() || failure != null || reader.isClosed;
    }

    /** Prepares a thread for parking, and returns how long it may park. */
    long beginWait(final Reader reader, final long nowNs)
    {
        reader.waiter = Thread.currentThread();
        // Ask the source first: commands leave it before they reach the ring.
        final long sourceNs = source.beginWait(nowNs);
        // Only a poll frees the ring's memory.
        final long waitNs = ring.first() == ring.end() ? sourceNs : Math.min(sourceNs, IDLE_NS);
        // Do not spin while another thread takes the commands: it may need this core.
        return hasNews(reader) ? 0 : isTaken.get() ? Math.max(waitNs, TAKEN_WAIT_NS) : waitNs;
    }

    /** Waits until a poll may have something to report. May return early. */
    void await(final Reader reader, final long maxNs)
    {
        LockSupport.parkNanos(this, Math.min(maxNs, beginWait(reader, System.nanoTime())));
        reader.waiter = null;
        source.endWait();
    }

    /** Also clears the ring, because the application may keep its closed subscriptions. */
    void close()
    {
        source.close();
        if (ring != null)
        {
            ring.clear();
        }
    }

    /** Ends the wait of a reader whose subscription another thread has closed. */
    void onClosed(final Reader reader)
    {
        reader.isClosed = true;
        reader.wake();
    }

    private void wakeAll()
    {
        // A thread that is beginning to wait either sees the new commands, or is seen here.
        VarHandle.fullFence();
        for (final Reader reader : readers)
        {
            reader.wake();
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicIntegerArray;

import org.agrona.concurrent.UnsafeBuffer;
import picocli.CommandLine.Command;

import io.synod.ReplicatedStateMachine;
import io.synod.ReplicatedStateMachine.Query;

/**
 * A state machine for benchmarks with a large state. The state is an off-heap array of numbers, and each command
 * increases one of them. Snapshots are copy-on-write: while a snapshot is being written, a page is copied before its
 * first change.
 */
final class PagedState implements ReplicatedStateMachine
{
    private static final int MEBIBYTE = 1 << 20;
    private static final int PAGE_LENGTH = 4096;
    private static final long HASH = 0x9E3779B97F4A7C15L;

    private final int pageCount;
    private final UnsafeBuffer state;
    /** The original contents of the pages that have changed since the snapshot began. */
    private final UnsafeBuffer copies;
    private long digest;
    private volatile Frozen frozen;

    /** A state of up to 1,024 MiB in which all numbers are 0. */
    PagedState(final int mebibytes)
    {
        pageCount = mebibytes * (MEBIBYTE / PAGE_LENGTH);
        state = new UnsafeBuffer(ByteBuffer.allocateDirect(pageCount * PAGE_LENGTH));
        copies = new UnsafeBuffer(ByteBuffer.allocateDirect(pageCount * PAGE_LENGTH));
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final long mixed = command.sequence() * HASH >>> 1;
        final int number = (int)(mixed % ((long)pageCount * PAGE_LENGTH / Long.BYTES));
        final Frozen writing = frozen;
        if (writing != null)
        {
            writing.beforeChange(number / (PAGE_LENGTH / Long.BYTES));
        }
        state.putLong(number * Long.BYTES, state.getLong(number * Long.BYTES) + command.sequence());
        digest = (digest + mixed) * HASH;
    }

    /** Responds with the first number. */
    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        reply.reply(state, 0, Long.BYTES);
    }

    @Override
    public long digest()
    {
        return digest;
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        frozen = new Frozen();
        return frozen;
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        digest = ByteBuffer.wrap(in.readNBytes(Long.BYTES)).getLong();
        final byte[] page = new byte[PAGE_LENGTH];
        for (int i = 0; i < pageCount; i++)
        {
            if (in.readNBytes(page, 0, PAGE_LENGTH) < PAGE_LENGTH)
            {
                throw new IOException("the snapshot ends at page " + i + " of " + pageCount);
            }
            state.putBytes(i * PAGE_LENGTH, page);
        }
    }

    /**
     * The state at the time of a snapshot. The snapshot thread reads each page, and the state machine's thread copies a
     * page before changing it. Whichever comes first claims the page, and the other waits.
     */
    private final class Frozen implements Snapshot
    {
        private static final int UNCHANGED = 0;
        private static final int CLAIMED = 1;
        private static final int COPIED = 2;

        private final AtomicIntegerArray claims = new AtomicIntegerArray(pageCount);
        private final long digestThen = digest;

        /** Saves a page that is about to change, unless it has already been saved or read for the snapshot. */
        private void beforeChange(final int page)
        {
            if (claims.compareAndSet(page, UNCHANGED, CLAIMED))
            {
                copies.putBytes(page * PAGE_LENGTH, state, page * PAGE_LENGTH, PAGE_LENGTH);
                claims.set(page, COPIED);
            }
            awaitCopy(page);
        }

        private void awaitCopy(final int page)
        {
            while (claims.get(page) != COPIED)
            {
                Thread.onSpinWait();
            }
        }

        @Override
        public void writeTo(final OutputStream out) throws IOException
        {
            final byte[] page = new byte[PAGE_LENGTH];
            out.write(ByteBuffer.allocate(Long.BYTES).putLong(digestThen).array());
            for (int i = 0; i < pageCount; i++)
            {
                if (claims.compareAndSet(i, UNCHANGED, CLAIMED))
                {
                    state.getBytes(i * PAGE_LENGTH, page);
                    claims.set(i, COPIED);
                }
                else
                {
                    awaitCopy(i);
                    copies.getBytes(i * PAGE_LENGTH, page);
                }
                out.write(page);
            }
        }

        @Override
        public void close()
        {
            frozen = null;
        }
    }
}

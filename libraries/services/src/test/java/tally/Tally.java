// SPDX-License-Identifier: Apache-2.0
package tally;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** An application's raw state machine, outside Synod's packages. Its arguments stand for changes of its code. */
public class Tally implements ReplicatedStateMachine
{
    /** Has a digest, so its responses may differ from run to run. */
    public static final class Digested extends Tally
    {
        private final long digestFactor;
        private volatile boolean isClosed;
        private volatile boolean isReadAfterClose;

        public Digested(final long step, final long digestFactor)
        {
            super(step);
            this.digestFactor = digestFactor;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            super.onCommand(command, (buffer, offset, length) -> reply.reply(new UnsafeBuffer(
                ByteBuffer.allocate(2 * Long.BYTES).putLong(total()).putLong(System.nanoTime()).array()),
                0, 2 * Long.BYTES));
        }

        @Override
        public long digest()
        {
            if (isClosed)
            {
                isReadAfterClose = true;
            }
            return digestFactor * total();
        }

        public boolean isReadAfterClose()
        {
            return isReadAfterClose;
        }

        /** Stands for closing a database, after which the digest means nothing. */
        public void close()
        {
            isClosed = true;
        }
    }

    private final long step;
    private long total;

    public Tally(final long step)
    {
        this.step = step;
    }

    public long total()
    {
        return total;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        total += step;
        reply.reply(new UnsafeBuffer(bytes()), 0, Long.BYTES);
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        reply.reply(new UnsafeBuffer(bytes()), 0, Long.BYTES);
    }

    @Override
    public Snapshot snapshot()
    {
        final byte[] copy = bytes();
        return out -> out.write(copy);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        total = new DataInputStream(in).readLong();
    }

    private byte[] bytes()
    {
        return ByteBuffer.allocate(Long.BYTES).putLong(total).array();
    }
}

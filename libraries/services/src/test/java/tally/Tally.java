// SPDX-License-Identifier: Apache-2.0
package tally;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** An application's raw state machine, outside Synod's packages. Its arguments stand for changes of its code. */
public final class Tally implements ReplicatedStateMachine
{
    private final long step;
    private final long digestFactor;
    private long total;

    public Tally(final long step, final long digestFactor)
    {
        this.step = step;
        this.digestFactor = digestFactor;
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
    public long digest()
    {
        return digestFactor * total;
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

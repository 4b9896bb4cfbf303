// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import io.synod.ReplicatedStateMachine;

/** A sum over all commands, with snapshots. */
final class Sum implements ReplicatedStateMachine
{
    final AtomicLong sum = new AtomicLong();
    final AtomicLong applied = new AtomicLong();
    final AtomicLong restored = new AtomicLong();

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        sum.addAndGet(command.buffer().getLong(command.offset()) * command.sequence());
        applied.incrementAndGet();
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        final long now = sum.get();
        return out -> out.write(ByteBuffer.allocate(Long.BYTES).putLong(now).array());
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        sum.set(ByteBuffer.wrap(in.readNBytes(Long.BYTES)).getLong());
        restored.incrementAndGet();
    }

    @Override
    public long digest()
    {
        return sum.get();
    }

    /** What it is when each command holds its own sequence. */
    static long through(final long lastSequence)
    {
        return LongStream.rangeClosed(1, lastSequence)
            .map(sequence -> Long.reverseBytes(sequence) * sequence).sum();
    }
}

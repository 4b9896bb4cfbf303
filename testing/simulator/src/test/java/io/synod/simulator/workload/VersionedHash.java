// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.Versioned;

/**
 * A state machine for tests of versions. Its state is a hash of its commands, migrations and timers, in which each
 * version uses another factor. Each version also has a longer snapshot. An answer is the active version and the hash.
 */
public class VersionedHash implements ReplicatedStateMachine, Versioned
{
    private final int supported;
    private Timers timers;
    private int active;
    private long hash;

    public VersionedHash(final int supported)
    {
        this.supported = supported;
    }

    /** The version with which an answer was computed. */
    public static int versionOf(final byte[] answer)
    {
        return ByteBuffer.wrap(answer).getInt();
    }

    public int active()
    {
        return active;
    }

    @Override
    public int version()
    {
        return supported;
    }

    @Override
    public void onVersion(final int version)
    {
        active = version;
    }

    @Override
    public void onUpgrade(final int version)
    {
        mix(version);
        timers.schedule(version, 0);
    }

    @Override
    public void onStart(final Timers newTimers)
    {
        timers = newTimers;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        mix(command.sequence());
        answer(reply);
    }

    @Override
    public boolean isShort(final Command command)
    {
        return true;
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        mix(timerId);
    }

    private void mix(final long value)
    {
        hash = (31 + 2L * active) * hash + value;
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        answer(reply);
    }

    private void answer(final Reply reply)
    {
        final byte[] answer = ByteBuffer.allocate(Integer.BYTES + Long.BYTES).putInt(active).putLong(hash).array();
        reply.reply(new UnsafeBuffer(answer), 0, answer.length);
    }

    @Override
    public long digest()
    {
        return hash;
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        final byte[] copy = ByteBuffer.allocate(Long.BYTES + active).putLong(hash).array();
        return out -> out.write(copy);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final DataInputStream data = new DataInputStream(in);
        hash = data.readLong();
        data.readFully(new byte[active]);
    }
}

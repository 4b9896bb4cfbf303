// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/**
 * A state machine that a {@code MachineFaultsRun} can corrupt. Its state is a hash of its commands and timers. Each
 * answer says whether the state is corrupt. Snapshots omit the corruption, so a restart repairs the member.
 */
public final class FaultyMachine implements ReplicatedStateMachine
{
    public static final byte PLAIN = 0;
    /** A command that starts a periodic timer, which keeps the log busy until the next command. */
    public static final byte TICK = 1;

    private static final long TICK_NS = 50_000_000L;

    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[1]);
    private Timers timers;
    private long hash;
    /** A member has no digests from before a snapshot, so it can only name the first command after it. */
    private boolean isJustRestored;
    /** Added to the state; 0 on a correct member. */
    long corruption;
    /** The corruption that the first command or timer from {@link #corruptFromNs} on causes. */
    long laterCorruption;
    long corruptFromNs = Long.MAX_VALUE;
    /** The sequence of the last command that found the state correct. */
    long lastOnCorrectState;

    static boolean isCorrupt(final byte[] answer)
    {
        return answer[0] != 0;
    }

    @Override
    public void onStart(final Timers newTimers)
    {
        timers = newTimers;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        lastOnCorrectState = corruption == 0 || isJustRestored ? command.sequence() : lastOnCorrectState;
        isJustRestored = false;
        change(command.timeNs());
        if (command.buffer().getByte(command.offset()) == TICK)
        {
            timers.schedule(1, command.timeNs() + TICK_NS);
        }
        else
        {
            timers.cancel(1);
        }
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
        change(timeNs);
        timers.schedule(timerId, timeNs + TICK_NS);
    }

    private void change(final long timeNs)
    {
        hash = 31 * hash + timeNs;
        corruption = timeNs >= corruptFromNs ? laterCorruption : corruption;
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        answer(reply);
    }

    private void answer(final Reply reply)
    {
        answer.putByte(0, (byte)(corruption == 0 ? 0 : 1));
        reply.reply(answer, 0, 1);
    }

    @Override
    public long digest()
    {
        return hash + corruption;
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        final long copy = hash;
        return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        hash = new DataInputStream(in).readLong();
        isJustRestored = true;
    }
}

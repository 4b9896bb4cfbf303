// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.concurrent.atomic.AtomicLong;

import io.synod.transport.MachineStep;
import io.synod.transport.client.MachineMethod;

/**
 * Publishes which method of a state machine is running, so that other threads can detect a call that does not return.
 * Only the thread that uses the state machine may call the methods that change this object.
 */
public final class MachineCalls
{
    private static final int METHOD_BITS = 8;
    private static final long METHOD_MASK = (1 << METHOD_BITS) - 1;

    /** A count of the calls, followed by the ordinal of the current method. */
    private final AtomicLong state = new AtomicLong();
    private volatile Thread thread;
    /** The latest command or timer. Other threads see the plain fields through {@link #state}. */
    private long stepId;
    private long slot;
    private long timeNs;
    private boolean isTimer;
    private boolean isInStep;

    /** Names the command or timer that the calls until {@link #exit} belong to. This does not count as progress. */
    void onStep(final boolean isTimerStep, final long id, final long newSlot, final long newTimeNs)
    {
        isTimer = isTimerStep;
        stepId = id;
        slot = newSlot;
        timeNs = newTimeNs;
        isInStep = true;
        state.setRelease(state.getPlain());
    }

    public void enter(final MachineMethod method)
    {
        if (thread != Thread.currentThread())
        {
            thread = Thread.currentThread();
        }
        state.setRelease((state.getPlain() | METHOD_MASK) + 1 + method.ordinal());
    }

    public void exit()
    {
        isInStep = false;
        state.setRelease(state.getPlain() & ~METHOD_MASK);
    }

    /** Records that a long call is making progress. */
    void onProgress()
    {
        state.setRelease(state.getPlain() + (1 << METHOD_BITS));
    }

    /** Returns a way to record progress from within a long call to an applier's state machine. */
    public static Runnable progressOf(final Applier applier)
    {
        return applier.calls()::onProgress;
    }

    /** A number that changes with each call and with its progress; negative between calls. */
    public long progress()
    {
        final long now = state.getAcquire();
        return (now & METHOD_MASK) == 0 ? -1 : now;
    }

    /** The method that is running; {@link MachineMethod#NONE} between calls. */
    public MachineMethod method()
    {
        return MachineMethod.of((int)(state.getAcquire() & METHOD_MASK));
    }

    /** The thread of the latest call; null before the first. */
    public Thread thread()
    {
        return thread;
    }

    /** The command or timer that is running, or has thrown; null if there is none. Exact only while it is stuck. */
    public MachineStep step()
    {
        return progress() >= 0 && isInStep ? new MachineStep(isTimer, stepId, slot, timeNs) : null;
    }

    /** Whether a later step than this one is running. Within an entry, timers precede commands. */
    public boolean hasPassed(final MachineStep step)
    {
        final MachineStep now = step();
        return now != null && (now.slot() > step.slot() ||
            now.slot() == step.slot() && !now.isTimer() && (step.isTimer() || now.id() > step.id()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.function.LongPredicate;

import org.agrona.collections.LongHashSet;

import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.transport.client.MachineMethod;

/**
 * The timers that a state machine gets. Timers are replicated state, so this class refuses a change that would not
 * happen in the same way on every member.
 */
final class GuardedTimers implements ReplicatedStateMachine.Timers
{
    private final ReplicatedTimers timers;
    private final MachineCalls calls;
    private final LongPredicate isAllowedAtStart;
    private final LongHashSet setAtStart = new LongHashSet();
    private final LongHashSet setInRestore = new LongHashSet();
    private boolean isLimitHidden;

    /** {@code isAllowedAtStart} tests the id of a timer that {@code onStart} schedules. */
    GuardedTimers(final ReplicatedTimers timers, final MachineCalls calls, final LongPredicate isAllowedAtStart)
    {
        this.timers = timers;
        this.calls = calls;
        this.isAllowedAtStart = isAllowedAtStart;
    }

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        final MachineMethod method = checkCaller();
        if (method == MachineMethod.ON_START)
        {
            if (!isAllowedAtStart.test(timerId))
            {
                throw new SynodException(Reason.MISUSE, "timer " + timerId + " cannot be scheduled in onStart: this " +
                    "member resumes from a snapshot of a state machine that did not schedule it there, so the timer " +
                    "would never fire. Schedule it in onCommand, for a command that you send once");
            }
            setAtStart.add(timerId);
        }
        else if (method == MachineMethod.RESTORE)
        {
            setInRestore.add(timerId);
        }
        timers.schedule(timerId, deadlineNs);
    }

    @Override
    public void cancel(final long timerId)
    {
        if (checkCaller() == MachineMethod.RESTORE)
        {
            setInRestore.remove(timerId);
        }
        timers.cancel(timerId);
    }

    @Override
    public void onLimitHidden()
    {
        isLimitHidden = true;
    }

    boolean isLimitHidden()
    {
        return isLimitHidden;
    }

    private MachineMethod checkCaller()
    {
        final MachineMethod method = calls.method();
        return switch (method)
        {
            case ON_COMMAND, ON_TIMER, ON_RESTORED, ON_UPGRADE, ON_START, RESTORE -> method;
            default -> throw new SynodException(Reason.MISUSE, "timers cannot be changed " +
                (method == MachineMethod.NONE ? "outside the state machine's methods" : "in " + method.javaName()) +
                ", because the other members would not change theirs: use onCommand or onTimer");
        };
    }

    /** The ids of the timers that {@code onStart} has scheduled, in ascending order. */
    long[] setAtStart()
    {
        return setAtStart.stream().mapToLong(Long::longValue).sorted().toArray();
    }

    /** Returns and forgets the timers that {@code restore} scheduled, but that the snapshot's timers have replaced. */
    long[] takeLostInRestore()
    {
        final long[] lost =
            setInRestore.stream().mapToLong(Long::longValue).filter(id -> !timers.has(id)).sorted().toArray();
        setInRestore.clear();
        return lost;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import io.synod.ReplicatedStateMachine;
import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.MachineSource;
import io.synod.simulator.environment.CrashNow;

/** The state machines of a {@code MachineFaultsRun}, with the faults that the run has given them. */
public final class FaultyMachines implements MachineSource
{
    private final FaultyMachine[] machines;
    /** The members whose machines are inside a call that does not return. */
    public long blocked = MemberSet.EMPTY;
    /** The members whose machines apply nothing, although no single call takes long. */
    public long lagging = MemberSet.EMPTY;
    /** The members whose next machine starts with a corrupt state. */
    public long corruptAtStart = MemberSet.EMPTY;
    /** The members that have stopped because a majority has outvoted them. */
    public long outvoted = MemberSet.EMPTY;
    /** The last command that found the state correct, on the last of them. */
    public long lastOnCorrectState;

    public FaultyMachines(final int count)
    {
        machines = new FaultyMachine[count];
    }

    /** Gives a member a state that no other member has. */
    public void corrupt(final int memberId)
    {
        machines[memberId].corruption = 1L + memberId;
    }

    /** Makes a member diverge at the first command or timer from this replicated time on. */
    public void corruptFrom(final int memberId, final long timeNs)
    {
        machines[memberId].laterCorruption = 1L + memberId;
        machines[memberId].corruptFromNs = timeNs;
    }

    @Override
    public ReplicatedStateMachine newMachine(final int memberId)
    {
        machines[memberId] = new FaultyMachine();
        if (MemberSet.contains(corruptAtStart, memberId))
        {
            corruptAtStart = MemberSet.without(corruptAtStart, memberId);
            corrupt(memberId);
        }
        return machines[memberId];
    }

    @Override
    public long applyLimit(final int memberId)
    {
        return MemberSet.contains(lagging, memberId) ? 0 : Long.MAX_VALUE;
    }

    @Override
    public boolean isBlocked(final int memberId)
    {
        return MemberSet.contains(blocked, memberId);
    }

    @Override
    public RuntimeException onOutvoted(final int memberId, final Violation violation)
    {
        if (machines[memberId].corruption == 0)
        {
            return violation;
        }
        outvoted = MemberSet.with(outvoted, memberId);
        lastOnCorrectState = machines[memberId].lastOnCorrectState;
        return new CrashNow();
    }
}

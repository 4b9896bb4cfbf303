// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import io.synod.StateMachineFault;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.transport.MachineStep;

/** The faults with which a state machine stops its member. {@code sequence} is the current or the last command. */
final class MachineFaults
{
    private MachineFaults()
    {
    }

    static StateMachineFault inStep(final MachineStep step, final long sequence, final Throwable thrown)
    {
        // Skipping the command does not help if the whole state has outgrown the heap.
        final String memory = thrown instanceof OutOfMemoryError ?
            ": " + MemoryAdvice.of(thrown) + ". If only this command needs too much memory: " : ". ";
        final String line = step.isTimer() ? SkipList.timerLine(step.id(), step.timeNs()) : Long.toString(sequence);
        return new StateMachineFault(sequence, "the state machine threw " + thrown + " at " + step +
            (step.isTimer() ? ", after command " + sequence : "") + memory +
            "Every member stops here, at every restart, until the state machine is fixed. To skip this instead, run '" +
            step.skipCommand() + "', with --log for a named log, and start the members that have stopped. " +
            "Alternatively, add the line '" + line + "' to the file 'skipped' of every member", thrown);
    }

    static StateMachineFault skippedMeanwhile(final MachineStep step, final long sequence)
    {
        return new StateMachineFault(sequence, "an operator has skipped " + step + " while it was running, and " +
            "the state may contain its changes: restart the member", null);
    }

    static StateMachineFault inMethod(final String method, final long sequence, final Throwable thrown)
    {
        return new StateMachineFault(sequence, "the state machine threw " + thrown + " in " + method +
            ", after command " + sequence + ". That method must not throw: fix it, and restart the member", thrown);
    }

    static StateMachineFault inRestore(final String what, final ApplierState state, final Throwable cause)
    {
        if (cause instanceof SynodException refusal && refusal.reason() == Reason.INVALID_CONFIG)
        {
            // A service names the remedy itself, and its author has written no method restore.
            return new StateMachineFault(state.lastSequence(), "this code cannot restore the snapshot at slot " +
                state.appliedThrough() + " (command " + state.lastSequence() + "): " + refusal.getMessage(), cause);
        }
        return new StateMachineFault(state.lastSequence(), "the state machine " + what + " the snapshot at slot " +
            state.appliedThrough() + " (command " + state.lastSequence() + "). Its method restore must read exactly " +
            "what its snapshots contain, including snapshots of its earlier versions: fix it, and restart the " +
            "member", cause);
    }
}

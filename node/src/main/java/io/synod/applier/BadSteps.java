// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.io.IOException;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

import io.synod.machine.MachineCalls;
import io.synod.machine.SkipList;
import io.synod.transport.MachineStep;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.client.SkipState;
import io.synod.transport.client.SkipStatus;

/**
 * The step at which a member's state machine has failed, and the steps that operators have skipped; see
 * {@code docs/internals/skipping.md}. Thread-safe. Only {@link #onFailure} and {@link #store} wait for the disk.
 */
public final class BadSteps
{
    private final SkipList skips;
    private final MachineCalls calls;
    private final LongSupplier appliedThrough;
    /** Null unless the state machine has failed at a step, before or since startup, and has not passed it. */
    private volatile MachineStep failed;
    /** Whether the state may contain a part of the failed step. */
    private volatile boolean hasBegun;
    private volatile boolean isHeld;
    private final AtomicBoolean isAsked = new AtomicBoolean();

    BadSteps(final SkipList skips, final MachineCalls calls, final LongSupplier appliedThrough)
    {
        this.skips = skips;
        this.calls = calls;
        this.appliedThrough = appliedThrough;
        failed = skips.readFailed();
        isHeld = failed != null;
    }

    SkipList skips()
    {
        return skips;
    }

    /** The step before whose entry the state machine waits after a restart; null if it does not wait. */
    public MachineStep held()
    {
        final MachineStep step = isHeld ? failed : null;
        return step == null || skips.stored().contains(step) ? null : step;
    }

    /** The last slot that the state machine may apply. */
    long applicable(final long decidedThrough)
    {
        final MachineStep step = held();
        return step == null ? decidedThrough : Math.min(decidedThrough, step.slot() - 1);
    }

    /** Lets the state machine try the failed step again. */
    void release()
    {
        isHeld = false;
    }

    /** Whether an operator has asked about the failed step since the last call. */
    boolean takeAsked()
    {
        return isAsked.getAndSet(false);
    }

    /** Records that the running step, if there is one, has thrown an exception or is stuck. */
    public synchronized void onFailure() throws IOException
    {
        final MachineStep step = calls.step();
        if (step != null && !(hasBegun && step.equals(failed)))
        {
            isHeld = false;
            failed = step;
            hasBegun = true;
            skips.writeFailed(step);
        }
    }

    boolean hasFailedAt(final MachineStep step)
    {
        return step.equals(failed) && !hasPassed(step);
    }

    private boolean hasPassed(final MachineStep step)
    {
        return step.slot() > 0 && (appliedThrough.getAsLong() >= step.slot() || calls.hasPassed(step));
    }

    /** Handles an operator's request. An order takes effect only if the state machine has failed at that very step. */
    public SkipStatus onRequest(final SkipRequest request, final long appliedSequence, final long voters)
    {
        final MachineStep asked = request.step();
        if (request.isOrder() && hasFailedAt(asked))
        {
            skips.add(asked);
        }

        final MachineStep step = failed;
        if (step != null && asked.matches(step) && hasFailedAt(step))
        {
            isAsked.set(true);
            final SkipState whenStored =
                hasBegun || step.equals(calls.step()) ? SkipState.SKIPPED_AFTER_RESTART : SkipState.SKIPPED;
            return statusOf(skips.stored().contains(step) ? whenStored : SkipState.FAILED, step, voters);
        }
        final boolean isApplied = hasPassed(asked) || !asked.isTimer() && appliedSequence >= asked.id();
        return skips.stored().stream().filter(asked::matches).max(Comparator.comparingLong(MachineStep::timeNs))
            .map(skipped -> statusOf(SkipState.SKIPPED, skipped, voters))
            .orElse(new SkipStatus(isApplied ? SkipState.APPLIED : SkipState.NOT_REACHED, 0, 0, voters));
    }

    private static SkipStatus statusOf(final SkipState state, final MachineStep step, final long voters)
    {
        return new SkipStatus(state, step.slot(), step.timeNs(), voters);
    }

    /** Whether the state machine must start again, because it has begun a step that is now skipped. */
    public boolean needsRestart()
    {
        final MachineStep step = failed;
        return hasBegun && step != null && skips.stored().contains(step);
    }

    public boolean isStoreDue()
    {
        final MachineStep step = failed;
        return !skips.isStored() || step != null && hasPassed(step);
    }

    /** Brings the files up to date. */
    public synchronized void store() throws IOException
    {
        skips.store();
        if (failed != null && hasPassed(failed))
        {
            skips.deleteFailed();
            failed = null;
        }
    }
}

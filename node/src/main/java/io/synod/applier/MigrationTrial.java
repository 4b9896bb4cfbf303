// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.concurrent.NanoClock;

import io.synod.machine.Applier;
import io.synod.machine.VersionedPart;
import io.synod.protocol.Slot;

/**
 * Tries a service's pending migration on a copy of its state; see {@code docs/internals/machine-versions.md}. The
 * replica thread decides when, and the applier thread runs the trial. Each field has one writer.
 */
final class MigrationTrial
{
    private static final long MIN_PERIOD_NS = 1_000_000_000L;

    /** Trials are this many times their duration apart, so that they take little of a member's time. */
    private static final int PERIOD_PER_DURATION = 16;

    /** A success stays valid while the next trial is requested and runs. */
    private static final int VALID_PERIODS = 3;

    /** A leader stops holding commands if the members have not agreed for this long, which is two of its rounds. */
    private static final long DISAGREEMENT_NS = 2_000_000_000L;

    private static final long NONE = Slot.NONE - 1;

    /** The result for the state after a slot. {@code failure} is null after a success. */
    private record Outcome(long slot, long endNs, long periodNs, String failure)
    {
    }

    final VersionedPart part;
    private final Runnable wakeApplier;

    // Written by the applier thread.
    private volatile Outcome last = new Outcome(NONE, 0, 0, null);
    private volatile boolean isRunning;

    // Written by the replica thread.
    private volatile long wantedSlot = NONE;

    /** While a leader makes commands wait, the end of its log when it began to; otherwise {@link #NONE}. */
    private volatile long heldSlot = NONE;
    private long agreedNs;

    MigrationTrial(final VersionedPart part, final Runnable wakeApplier)
    {
        this.part = part;
        this.wakeApplier = wakeApplier;
    }

    /** Runs a trial if one is wanted, and returns the work count. For the applier thread. */
    int runIfWanted(final Applier applier, final NanoClock clock, final ApplierMailbox mailbox)
    {
        if (!isAwaited() || applier.appliedThrough() < wantedSlot || !applier.isBetweenEntries())
        {
            return 0;
        }
        isRunning = true;
        final long startNs = clock.nanoTime();
        final String failure = part.tryMigration(applier);
        final long endNs = clock.nanoTime();
        if (failure != null && last.failure == null)
        {
            mailbox.report(new IllegalStateException("a trial migration has failed, so the new version is not " +
                "activated, and the members can still be rolled back: " + describe(failure)));
        }
        last = new Outcome(
            applier.appliedThrough(), endNs, Math.max(MIN_PERIOD_NS, PERIOD_PER_DURATION * (endNs - startNs)), failure);
        isRunning = false;
        return 1;
    }

    private String describe(final String failure)
    {
        return "version " + part.supported() + " of " + part + ": " + failure;
    }

    /** Why the last trial has failed; null if it has not, or no longer matters. Any thread may call this. */
    String failure()
    {
        final String failure = last.failure;
        return failure != null && part.isMigrationPending() && !isHolding() ? describe(failure) : null;
    }

    boolean isRunning()
    {
        return isRunning;
    }

    boolean isAwaited()
    {
        return wantedSlot > last.slot;
    }

    /** Whether the state after a slot has yet to pass, and is worth a trial although no leader asks for one. */
    boolean isInDoubt(final long slot)
    {
        final Outcome outcome = last;
        return outcome.slot == NONE || outcome.failure != null && outcome.slot < slot;
    }

    /** Requests a trial at or after a slot, unless the last one is recent, or another one is awaited. */
    void refresh(final long slot, final long nowNs)
    {
        if (!isAwaited() && isOlderThan(1, last, nowNs))
        {
            request(slot);
        }
    }

    private void request(final long slot)
    {
        if (slot > wantedSlot)
        {
            wantedSlot = slot;
            wakeApplier.run();
        }
    }

    private static boolean isOlderThan(final int periods, final Outcome outcome, final long nowNs)
    {
        return outcome.slot == NONE || nowNs - outcome.endNs >= periods * outcome.periodNs;
    }

    /** Whether the state after a slot has passed, or a recent one has. */
    boolean hasPassed(final long slot, final long nowNs)
    {
        final Outcome outcome = last;
        return outcome.failure == null && (outcome.slot >= slot || !isOlderThan(VALID_PERIODS, outcome, nowNs));
    }

    /**
     * Called on a leader while all members agree to the activation. Makes commands wait, and returns true once the
     * state after all earlier commands has passed.
     */
    boolean checkPassesAtEnd(final long proposedThrough, final long nowNs)
    {
        final Outcome outcome = last;
        agreedNs = nowNs;
        final boolean isWorthTrying =
            outcome.failure == null || outcome.slot < proposedThrough && isOlderThan(1, outcome, nowNs);
        if (!isHolding() && isWorthTrying)
        {
            heldSlot = proposedThrough;
            request(proposedThrough);
        }
        return isHolding() && outcome.slot >= heldSlot && outcome.failure == null;
    }

    boolean isHolding()
    {
        return heldSlot != NONE;
    }

    /** Lets commands continue if the trial has failed, or the members no longer agree. */
    void releaseIfFutile(final long nowNs)
    {
        final Outcome outcome = last;
        if (outcome.slot >= heldSlot && outcome.failure != null || nowNs - agreedNs > DISAGREEMENT_NS)
        {
            release();
        }
    }

    void release()
    {
        if (isHolding())
        {
            heldSlot = NONE;
        }
    }
}

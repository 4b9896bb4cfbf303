// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import io.synod.machine.VersionedPart;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.replica.Replica;

/** Lets a version that migrates a state be activated only after its {@link MigrationTrial}s. For the replica thread. */
final class MigrationGate
{
    /** How often a sleeping replica looks at a trial: its own as a leader, and any other. */
    private static final long HOLDING_REST_NS = 10_000_000L;
    private static final long REST_NS = 1_000_000_000L;

    private final ApplierMailbox mailbox;
    private final Replica replica;
    private final MigrationTrial[] trials;

    MigrationGate(final ApplierMailbox mailbox, final Replica replica)
    {
        this.mailbox = mailbox;
        this.replica = replica;
        trials = mailbox.health().migrations;
    }

    /** A log with commands may have an active version that this member has yet to restore or replay. */
    private boolean isNeeded(final MigrationTrial trial)
    {
        return trial.part.isMigrationPending() && (trial.part.active() > 0 || replica.decidedSequence() > 0);
    }

    /** Returns null if the part needs no trial. */
    private MigrationTrial trialOf(final VersionedPart part)
    {
        for (final MigrationTrial trial : trials)
        {
            if (trial.part == part && isNeeded(trial))
            {
                return trial;
            }
        }
        return null;
    }

    private boolean hasCaughtUp()
    {
        return mailbox.health().caughtUp != null;
    }

    /** Tries without being asked, so that an operator learns of a failure from the first member that is upgraded. */
    void work(final long nowNs)
    {
        for (final MigrationTrial trial : trials)
        {
            if (replica.role() != Role.LEADER || !trial.part.isMigrationPending())
            {
                trial.release();
            }
            trial.releaseIfFutile(nowNs);
            if (isInDoubt(trial) && hasCaughtUp() && mayPause())
            {
                trial.refresh(replica.decidedThrough(), nowNs);
            }
        }
    }

    private boolean isInDoubt(final MigrationTrial trial)
    {
        return isNeeded(trial) && trial.isInDoubt(replica.decidedThrough());
    }

    private boolean mayPause()
    {
        return replica.role() != Role.LEADER || MemberSet.size(mailbox.health().members) == 1 ||
            !mailbox.snapshots().services().isAnyLarge();
    }

    /** Refreshes the trial for a leader's poll. Returns whether a recent state of this member has passed. */
    boolean pollTrial(final VersionedPart part, final long nowNs)
    {
        final MigrationTrial trial = trialOf(part);
        if (trial != null && hasCaughtUp())
        {
            trial.refresh(replica.decidedThrough(), nowNs);
        }
        return trial == null || trial.hasPassed(replica.decidedThrough(), nowNs);
    }

    /** Called on a leader while all members agree. Returns whether it may propose the activation now. */
    boolean checkMayPropose(final VersionedPart part, final long nowNs)
    {
        final MigrationTrial trial = trialOf(part);
        return trial == null || trial.checkPassesAtEnd(replica.view().proposedThrough(), nowNs);
    }

    /** Whether commands must wait, so that the activation meets the state that has been tried. */
    boolean isHolding()
    {
        boolean isHolding = false;
        for (final MigrationTrial trial : trials)
        {
            isHolding |= trial.isHolding();
        }
        return isHolding;
    }

    /** Lets commands continue, after a part's activation has been proposed, or at a new ballot. */
    void release(final VersionedPart part)
    {
        final MigrationTrial trial = trialOf(part);
        if (trial != null)
        {
            trial.release();
        }
    }

    /** See {@link Replica#restNs}. */
    long restNs()
    {
        boolean isOpen = false;
        for (final MigrationTrial trial : trials)
        {
            isOpen |= isInDoubt(trial) || trial.isAwaited();
        }
        return isHolding() ? HOLDING_REST_NS : isOpen ? REST_NS : Replica.UNTIL_WOKEN;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.function.Supplier;

import io.synod.ReplicatedStateMachine;

/**
 * Checks that new code behaves like the old code until a new version is activated, and that each can continue from the
 * other's snapshots.
 */
final class Compatibility<M extends ReplicatedStateMachine>
{
    static final String DIFFERS = "the new code differs from the old code before its version is active";

    /** The old code's behavior, up to the first activation that it does not support. */
    final Reference<M> old;
    private final Crossing upgraded;
    private final Crossing rolledBack;
    private boolean isOldCodeGone;

    /** An instance of one code that is repeatedly restored from the snapshots of the other. */
    private final class Crossing
    {
        private final Supplier<M> machines;
        private final String what;
        private MachineInstance<M> instance;
        private int dueAt;

        private Crossing(final Supplier<M> machines, final String reader, final String writer)
        {
            this.machines = machines;
            what = "the " + reader + " code cannot continue from a snapshot of the " + writer + " code";
        }

        private void apply(final Event event, final Outcome expected)
        {
            if (instance != null)
            {
                check(() -> expected.differenceFrom(instance.apply(event, null, false), "written", "restored"));
            }
        }

        private void restoreIfDue(final Outcome written)
        {
            if (written.snapshot() != null && old.size() >= dueAt)
            {
                dueAt = old.size() + Reference.SNAPSHOT_INTERVAL;
                instance = new MachineInstance<>(machines.get(), null);
                check(() ->
                {
                    instance.restore(written.snapshot(), old.versions().active());
                    return written.stateDifferenceFrom(instance.state(false), "written", "restored");
                });
            }
        }

        private void check(final Supplier<String> comparison)
        {
            final String difference;
            try
            {
                difference = comparison.get();
            }
            catch (final RuntimeException thrown)
            {
                throw new Failure(what, ": " + thrown, thrown);
            }
            if (difference != null)
            {
                throw new Failure(what, difference, null);
            }
        }
    }

    Compatibility(final Supplier<M> oldMachines, final Supplier<M> newMachines)
    {
        old = new Reference<>(oldMachines);
        upgraded = new Crossing(newMachines, "new", "old");
        rolledBack = new Crossing(oldMachines, "old", "new");
    }

    /** Adds the next event. {@code newCode} applies it to the new code, and returns the outcome. */
    void add(final Event event, final Supplier<Outcome> newCode)
    {
        isOldCodeGone |= event.activation() != null && old.versions().versioned().stream().noneMatch(
            part -> part.key() == event.activation().key() && part.supported() >= event.activation().version());
        if (isOldCodeGone)
        {
            upgraded.apply(event, newCode.get());
            return;
        }
        old.add(event);
        final Outcome ofOld = old.outcome(old.size() - 1);
        final Outcome ofNew;
        try
        {
            ofNew = newCode.get();
        }
        catch (final RuntimeException thrown)
        {
            throw new Failure(DIFFERS, "; it throws " + thrown, thrown);
        }
        final String difference = ofOld.withoutSnapshot().differenceFrom(ofNew, "old code", "new code");
        if (difference != null)
        {
            throw new Failure(DIFFERS, difference, null);
        }
        upgraded.apply(event, ofOld);
        rolledBack.apply(event, ofNew);
        upgraded.restoreIfDue(ofOld);
        rolledBack.restoreIfDue(ofNew);
    }

    /** Compares the results of a query that both codes have run in the same state. */
    static void compare(final QueryOutcome ofOld, final QueryOutcome ofNew)
    {
        if (!ofOld.isSame(ofNew))
        {
            throw new Failure(
                DIFFERS, Outcome.lines("results", "old code", ofOld.text(), "new code", ofNew.text()), null);
        }
    }
}

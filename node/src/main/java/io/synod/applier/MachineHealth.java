// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import io.synod.machine.Divergence;
import io.synod.machine.MachineCalls;
import io.synod.machine.SkipList;
import io.synod.machine.StateHashes;
import io.synod.protocol.MemberSet;
import io.synod.transport.MachineStep;
import io.synod.transport.client.MachineMethod;

/**
 * What a member knows about whether its state machine is running and has the right state. Each field has one writer,
 * and any thread may read it.
 */
public final class MachineHealth
{
    /** The slot and sequence that were decided when a member had caught up with its leader. */
    record CatchUpPoint(long stateId, long slot, long sequence)
    {
    }

    // Written by the thread that uses the state machine.

    /** Changes when a peer's snapshot replaces the state; 0 until the applier exists. */
    volatile long stateId;
    /** The number of peers that are known to have this state, at or after {@link #caughtUp}. */
    volatile int agreeing;
    volatile Divergence divergence;
    /** Null until the applier exists. */
    volatile StateHashes hashes;

    /** One for each service whose code has a migration. Set when the applier is created. */
    volatile MigrationTrial[] migrations = {};
    /** Set shortly before the member stops because a majority has another state. */
    volatile boolean isOutvoted;
    /** The query that is running; the nonce is 0 if none is. Other threads see these through {@link #calls}. */
    long queryConnectionId;
    long queryNonce;

    // Written by the replica thread.

    /** The last slot that the journal had at startup. It is set before {@link #members}. */
    volatile long storedThrough;
    /** Empty until the member participates. */
    volatile long members = MemberSet.EMPTY;
    /** Null until the member has first caught up. */
    volatile CatchUpPoint caughtUp;
    /** The id of the state whose answers may reach clients; see {@link AnswerGate}. */
    volatile long answeringStateId;
    /** Incremented when samples may have been lost, so that the members must exchange them again. */
    volatile int exchanges;
    volatile boolean hasReadyPeer;

    private final MachineCalls calls = new MachineCalls();
    private volatile BadSteps badSteps = new BadSteps(SkipList.empty(), calls, () -> 0);
    private volatile boolean isClosing;

    /** Call this before the application is told that the replica closes, because it may then release its state. */
    public void onClosing()
    {
        isClosing = true;
    }

    boolean isClosing()
    {
        return isClosing;
    }

    /** Whether the state may reach clients. */
    public boolean mayAnswer()
    {
        return answeringStateId == stateId && !isOutvoted && !isDisputed();
    }

    /** Whether a peer has another state, and no majority is known to have this one. */
    boolean isDisputed()
    {
        final Divergence known = divergence;
        return known != null && !known.isBacked();
    }

    void badSteps(final BadSteps steps)
    {
        badSteps = steps;
    }

    public BadSteps badSteps()
    {
        return badSteps;
    }

    /** Says why the state machine waits after a restart; null if it does not. */
    public String describeHold()
    {
        final MachineStep step = badSteps.held();
        return step == null ? null : "the state machine failed at " + step + " before the restart, and will try it " +
            "again in a moment, unless you run '" + step.skipCommand() + "'";
    }

    public MachineCalls calls()
    {
        return calls;
    }

    /** Names the method that is running, as in "at command 7, onCommand of the state machine". */
    public String describeCall()
    {
        final MachineMethod method = calls.method();
        final MachineStep step = calls.step();
        return (step == null ? "" : "at " + step + ", ") +
            (method == MachineMethod.NONE ? "" : method.javaName() + " of ") + "the state machine";
    }

    /** The peers whose states differ from this member's; null if none is known to. */
    public Divergence divergence()
    {
        return divergence;
    }

    /** Why a pending version cannot be activated, according to its trial migration; null if no trial has failed. */
    public String migrationFailure()
    {
        for (final MigrationTrial migration : migrations)
        {
            final String failure = migration.failure();
            if (failure != null)
            {
                return failure;
            }
        }
        return null;
    }

    /** While this state machine is stuck, whether another member's is running. */
    public boolean hasReadyPeer()
    {
        return hasReadyPeer;
    }
}

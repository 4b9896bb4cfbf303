// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.DirectBuffer;

import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.server.MemberServices;
import io.synod.transport.client.MachineMethod;

/** What the replica thread does for a state machine: {@link MachineBridge}, or {@link NoMachine}. */
public interface MachinePort
{
    /** Whether there is a state machine, which has to apply the log before the member is ready. */
    boolean isHosted();

    /** Takes a frame for which {@link MachineBridge#takes} holds. */
    void onFrame(DirectBuffer buffer, int offset, int length);

    /** Takes a client's query, and sees to its answer. */
    void ask(long connectionId, long nonce, long leastSequence, DirectBuffer query, int offset, int length);

    void onAnswersAsked(long connectionId, long sessionId, long fromRequest);

    void memberReady(boolean isReady);

    /** Whether the state is known to equal the peers', as far as that can be known. */
    default boolean isCompared()
    {
        return true;
    }

    /** The first part of a step, before the replica's. */
    default int work(final long nowNs)
    {
        return 0;
    }

    /** Passes on the queries that the replica's step has made ready, and returns their number. */
    default int passQueries(final long nowNs)
    {
        return 0;
    }

    /** Called in a step in which slots were decided. */
    default void onDecided()
    {
        // There is nothing to apply.
    }

    /** The last part of a step, once its decisions are visible to other threads. */
    default void endStep()
    {
        // No thread waits.
    }

    /** Wakes the applier at once. */
    default void wake()
    {
        // No thread waits.
    }

    default long restNs()
    {
        return Replica.UNTIL_WOKEN;
    }

    default void onRole(final Role role)
    {
        // Only answers depend on the role.
    }

    default MachineMethod stuckMethod()
    {
        return MachineMethod.NONE;
    }

    /** See {@link MemberServices#tryHoldCommand}. */
    default boolean tryHoldCommand()
    {
        return false;
    }

    default void activateVersions()
    {
        // There are no versions.
    }

    default void onAnswersTaken(final long sessionId, final long throughRequest)
    {
        // No answers are retained.
    }
}

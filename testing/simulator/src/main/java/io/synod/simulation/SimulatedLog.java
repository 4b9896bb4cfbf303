// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

import io.synod.CommandHandler;
import io.synod.LogInfo;
import io.synod.MachineKind;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.SubjectFilter;

/** A log of a {@link LogsSimulation}. Subclasses simulate it with or without consensus. */
abstract class SimulatedLog
{
    /** One process's connection to the log. */
    record Inlet(Receiver receiver, LongPredicate isOwnSession)
    {
        void receiveAfter(final long delayNs, final VirtualRequest request)
        {
            receiver.receiveAfter(delayNs, request);
        }
    }

    interface Receiver
    {
        void receiveAfter(long delayNs, VirtualRequest request);
    }

    final LogInfo info;
    /** Null if the log has no state machine. */
    final MachineKind kind;

    SimulatedLog(final LogInfo info, final MachineKind kind)
    {
        this.info = info;
        this.kind = kind;
    }

    abstract Inlet connect(VirtualProcess process);

    abstract long lastSequence();

    abstract void inject(LogsFault fault, long durationNs);

    abstract void stopLeader(long durationNs);

    /** The filter is null for all commands. */
    abstract Subscription subscribe(
        VirtualProcess process, long fromSequence, SubjectFilter filter, CommandHandler handler);

    /** Completes a future with the sequence of the next command, as soon as the log has a leader. */
    abstract void findEnd(CompletableFuture<Long> end);

    final RuntimeException dropped()
    {
        return SynodException.unsafeToRetry(Reason.NO_SUCH_LOG, "log " + info.name() + " was dropped", null);
    }
}

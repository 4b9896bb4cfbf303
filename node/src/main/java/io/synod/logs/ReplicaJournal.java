// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.Optional;
import java.util.function.BooleanSupplier;

import io.synod.CommandHandler;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.member.clients.JournalSubscription;
import io.synod.member.metrics.Metric;

/** The {@link LocalJournal} of a {@link NamedReplica}. */
record ReplicaJournal(NamedReplica replica, BooleanSupplier hasNodeFailed) implements LocalJournal
{
    @Override
    public boolean isRunning()
    {
        return replica.isRunning() && !hasNodeFailed.getAsBoolean();
    }

    @Override
    public LocalReplica state()
    {
        return LocalReplica.of(replica.metrics());
    }

    @Override
    public long decidedSlot()
    {
        return replica.metrics().get(Metric.DECIDED_THROUGH);
    }

    @Override
    public long leaderSlot()
    {
        return replica.metrics().get(Metric.LEADER_DECIDED_THROUGH);
    }

    @Override
    public Optional<JournalSubscription> subscribe(final long fromSequence, final CommandHandler handler)
    {
        try
        {
            return isRunning() ? Optional.of(replica.member().subscribe(fromSequence, handler)) : Optional.empty();
        }
        catch (final SynodException ex)
        {
            if (ex.reason() != Reason.CLOSED)
            {
                throw ex;
            }
            return Optional.empty();
        }
    }
}

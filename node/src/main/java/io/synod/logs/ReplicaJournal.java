// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.Optional;
import java.util.function.BooleanSupplier;

import io.synod.CommandHandler;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.spi.JournalSubscription;
import io.synod.spi.LocalJournal;
import io.synod.spi.LocalReplica;

/** The {@link LocalJournal} of a {@link NamedReplica}, which need not be open yet. */
public record ReplicaJournal(NamedReplica replica, BooleanSupplier hasNodeFailed) implements LocalJournal
{
    @Override
    public boolean isRunning()
    {
        return replica.isRunning() && !hasNodeFailed.getAsBoolean();
    }

    @Override
    public LocalReplica state()
    {
        return stateOf(replica);
    }

    /** Reads a replica's published metrics. This neither blocks nor wakes the replica. */
    public static LocalReplica stateOf(final NamedReplica replica)
    {
        final MemberMetrics metrics = replica.metrics();
        final long ballot = metrics.get(Metric.LEADER_BALLOT);
        return new LocalReplica(ballot == Ballot.NONE ? -1 : Ballot.memberId(ballot), ballot,
            Math.max(1, metrics.get(Metric.FIRST_SEQUENCE)), metrics.get(Metric.DECIDED_SEQUENCE));
    }

    @Override
    public long decidedSlot()
    {
        return replica.member() == null ? 0 : replica.member().decidedThrough();
    }

    @Override
    public long leaderSlot()
    {
        return replica.metrics().get(Metric.LEADER_DECIDED_THROUGH);
    }

    @Override
    public <T> Optional<T> shared(final Class<T> type)
    {
        return Optional.ofNullable(replica.shared()).filter(type::isInstance).map(type::cast);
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

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.synod.backup.BackupSummary;
import io.synod.backup.BackupWriter;
import io.synod.client.loop.LogRoute;
import io.synod.download.BackupClient;
import io.synod.protocol.MemberSet;

/**
 * Copies a log from the first of its replicas that can supply it.
 *
 * @param mainSource the only member to ask for the main log; null for any.
 * @param first      the member to ask first; null for any.
 */
record LogCopier(Integer mainSource, Integer first, Consumer<String> messages, BooleanSupplier isStopped)
{
    /**
     * How many times each member is asked. A first request may fail because the member is busy or is truncating its
     * log.
     */
    private static final int ROUNDS = 2;

    /**
     * The outcome for one log.
     *
     * @param summary null if no member has supplied the log.
     * @param from    the member that supplied the log.
     * @param refusal why the last member that was asked could not supply it.
     */
    record Copy(BackupSummary summary, int from, String refusal)
    {
        static Copy refused(final String refusal)
        {
            return new Copy(null, MemberSet.NOBODY, refusal);
        }
    }

    /** The members to ask, in order. */
    List<Integer> sources(final int logId, final SourceState state)
    {
        return state.candidates().stream().filter(id -> logId != 0 || mainSource == null || mainSource.equals(id))
            .sorted(Comparator.comparing(id -> !id.equals(first))).toList();
    }

    /**
     * Copies a log, at least up to {@code leastSequence} and up to the end that {@code state} reports.
     *
     * @throws IOException if the output cannot be written.
     */
    Copy copy(final SourceLog log, final SourceState state, final long leastSequence, final SetOutput output)
        throws IOException
    {
        final List<Integer> order = sources(log.id(), state);
        if (order.isEmpty())
        {
            return Copy.refused(state.failure() != null ? String.valueOf(state.failure().getMessage()) :
                state.statuses().isEmpty() ? "no replica responds" : "member " + mainSource + " does not respond");
        }
        String refusal = "the backup was interrupted";
        try (BackupClient client = log.copiers().get(); BackupWriter writer = output.open(log.id()))
        {
            for (int i = 0; i < ROUNDS * order.size() && !isStopped.getAsBoolean(); i++)
            {
                final int from = order.get(i % order.size());
                final String problem = client.copy(from, state.leastSlot(), writer, isStopped);
                if (problem == null && writer.summary().lastSequence() >= Math.max(leastSequence, state.end()))
                {
                    return new Copy(writer.finish(), from, null);
                }
                refusal = "member " + from + " " + (problem == null ? "lacks the newest commands" : problem);
                messages.accept(log.id() == 0 ? refusal : log + ": " + refusal);
            }
        }
        catch (final LogRoute.Failure ex)
        {
            SourceSurvey.refuseIfFatal(ex);
            refusal = ex.getMessage();
        }
        return Copy.refused(refusal);
    }
}

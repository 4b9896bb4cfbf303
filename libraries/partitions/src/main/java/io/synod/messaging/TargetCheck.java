// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * Checks, before an {@link AtomicAppender} submits a batch, that the batch's target logs exist and accept this
 * appender. The appender's state machine cannot do so, because it cannot see the catalog of logs. Nothing is cached: a
 * target may be dropped at any time. Batches that arrive during a round of lookups share the next round.
 */
final class TargetCheck
{
    /**
     * A batch that is waiting for its check. {@code round} completes when all lookups of the batch's round have
     * finished, and maps each target's name to its lookup.
     */
    private record Waiter(Collection<String> targets, CompletableFuture<Map<String, CompletableFuture<Integer>>> round)
    {
    }

    private final NamedLogs logs;
    private final String appender;
    private final List<Waiter> waiting = new ArrayList<>();
    private boolean isLookingUp;

    TargetCheck(final NamedLogs logs, final String appender)
    {
        this.logs = logs;
        this.appender = appender;
    }

    static boolean accepts(final LogOptions target, final String appender)
    {
        return target.machine().equals(Optional.of(TargetMachine.KIND)) &&
            target.property(TargetMachine.DETACHED).isEmpty() &&
            target.property(TargetMachine.APPENDER).equals(Optional.of(appender));
    }

    /** Returns the id of each of these distinct targets, or fails if any is not a target of this appender. */
    CompletableFuture<Map<String, Integer>> idsOf(final Collection<String> targets)
    {
        if (targets.isEmpty())
        {
            return CompletableFuture.completedFuture(Map.of());
        }
        final Waiter waiter = new Waiter(targets, new CompletableFuture<>());
        final boolean startsRound;
        synchronized (waiting)
        {
            waiting.add(waiter);
            startsRound = !isLookingUp;
            isLookingUp = true;
        }
        if (startsRound)
        {
            nextRound();
        }
        return waiter.round.thenApply(
            lookups -> targets.stream().collect(Collectors.toMap(name -> name, name -> lookups.get(name).join())));
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void nextRound()
    {
        final List<Waiter> round;
        synchronized (waiting)
        {
            round = List.copyOf(waiting);
            waiting.clear();
            isLookingUp = !round.isEmpty();
        }
        if (round.isEmpty())
        {
            return;
        }
        final Map<String, CompletableFuture<Integer>> lookups = new LinkedHashMap<>();
        round.forEach(waiter -> waiter.targets.forEach(target -> lookups.computeIfAbsent(target, this::idOf)));
        CompletableFuture.allOf(lookups.values().toArray(CompletableFuture<?>[]::new)).whenComplete((all, thrown) ->
        {
            // Start the next round first, because a caller's callback may block.
            nextRound();
            round.forEach(waiter -> waiter.round.complete(lookups));
        });
    }

    private CompletableFuture<Integer> idOf(final String target)
    {
        return CompletableFuture.completedFuture(target).thenCompose(logs::find).thenApply(found ->
        {
            final LogInfo log = found.orElseThrow(() -> new SynodException(Reason.NO_SUCH_LOG, "there is no log " +
                target + ", so nothing was appended: create it with the targetOptions of the appender " + appender));
            if (!accepts(log.options(), appender))
            {
                throw new SynodException(Reason.REJECTED, "log " + target + " was not created with the " +
                    "targetOptions of the appender " + appender + ", so nothing was appended: use a log that was");
            }
            return log.id();
        });
    }
}

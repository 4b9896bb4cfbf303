// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.catalog.CatalogClient;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.simulator.check.Violation;

/** An application in a {@link CatalogRun} that creates one name, appends to it, drops it, and starts again. */
final class CatalogUser
{
    private static final long PAUSE_NS = 500_000_000L;

    final String name;
    private final CatalogRun run;
    private final CatalogClient client;
    private final double dropChance;
    /** 0 while the log does not exist. */
    int id;
    /** The log has lost its majority, so all that can be done is to drop it. */
    boolean isDoomed;
    boolean isWaiting;
    long acknowledgedNs;

    CatalogUser(final CatalogRun run, final String name)
    {
        this.run = run;
        this.name = name;
        client = new CatalogClient(run.linkOf(CatalogRun.OUTSIDE), run.random::nextLong);
        dropChance = run.random.pick(0, 0, 5, 40) / 100.0;
        next();
    }

    private void next()
    {
        isWaiting = false;
        run.events.after(run.random.exponential(PAUSE_NS), this::act);
    }

    private void act()
    {
        if (id == 0)
        {
            final LogOptions options = LogOptions.defaults().withReplicas(run.random.pick(1, 1, 2, 3, 3, 3, 5));
            await(client.create(name, options, false), entry -> id = entry.id());
        }
        else if (run.random.chance(isDoomed ? 0.1 : run.isHealed ? 0 : dropChance))
        {
            run.checker.onDropping(name);
            await(client.drop(name), entry ->
            {
                id = 0;
                isDoomed = false;
            });
        }
        else
        {
            append(id);
            next();
        }
    }

    private <T> void await(final CompletableFuture<T> request, final Consumer<T> onSuccess)
    {
        isWaiting = true;
        final CompletableFuture<T> unused = request.whenComplete((result, failure) -> run.events.after(0, () ->
        {
            // A creation fails if a founder loses its directory in the middle of it.
            final Reason reason = SynodException.failureOf(failure).map(SynodFailure::reason).orElse(null);
            Violation.check(failure == null || (id == 0 && reason == Reason.NO_SUCH_LOG && run.hasLostDisks),
                "C5", "a request of the only user of a name fails: " + failure, id);
            if (failure == null)
            {
                onSuccess.accept(result);
            }
            next();
        }));
    }

    /** Tries every replica that claims to lead, as a client with an outdated route might. */
    private void append(final int logId)
    {
        for (int node = 0; node < CatalogRun.MAX_NODES; node++)
        {
            final CatalogReplica replica = run.reach(CatalogRun.OUTSIDE, node, logId);
            final CatalogChecker.Truth truth = run.checker.logs.get(logId);
            final long before = truth == null ? 0 : truth.acknowledged;
            final CompletableFuture<Long> decided = replica == null ? null : replica.propose(new byte[1]);
            if (decided != null)
            {
                final CompletableFuture<Void> unused = decided.thenAccept(sequence -> run.events.after(0, () ->
                {
                    run.checker.onAcknowledged(logId, replica.formation, sequence, before);
                    acknowledgedNs = run.events.nowNs();
                }));
            }
        }
    }
}

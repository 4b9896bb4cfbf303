// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.synod.LogOptions;
import io.synod.LogSurvivors;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.client.catalog.CatalogClient;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.simulator.check.Violation;

/** An application in a {@code CatalogRun} that repeatedly creates a log, appends to it, and drops it. */
public final class CatalogUser
{
    /** Logs of this kind get their state machine as on a real node. */
    static final MachineKind KIND = new Idle();

    private static final long PAUSE_NS = 500_000_000L;

    public final String name;
    private final WholeNodes whole;
    private final LogsClient client;
    private final CatalogClient catalog;
    private final double dropChance;
    private final int minReplicas;

    /** The log's id; 0 while the log does not exist. */
    private int id;
    private boolean isWaiting;
    private boolean isAppending;
    private boolean isServed;
    private int recoveries;

    public CatalogUser(final WholeNodes whole, final String name)
    {
        this(whole, name, 1);
    }

    public CatalogUser(final WholeNodes whole, final String name, final int minReplicas)
    {
        this.minReplicas = minReplicas;
        this.whole = whole;
        this.name = name;
        client = whole.connect(whole.events::after);
        catalog = new CatalogClient(
            new FaultyCatalogLink(whole, client.catalog(), whole.events::after, false), whole.random::nextLong);
        dropChance = whole.random.pick(0, 0, 5, 40) / 100.0;
        next();
    }

    /** Whether the log exists, and has acknowledged a command since the faults ended. */
    public boolean isServed()
    {
        return isServed && !isWaiting && recoveries == 0 && id != 0 && !isDoomed();
    }

    /** Whether the log may have lost its majority, so that it must be dropped or recovered. */
    private boolean isDoomed()
    {
        return whole.operator.doomed.contains(name);
    }

    private void next()
    {
        isWaiting = false;
        whole.events.after(whole.random.exponential(PAUSE_NS), this::act);
    }

    private void act()
    {
        if (id == 0)
        {
            final LogOptions options =
                LogOptions.defaults().withReplicas(Math.max(minReplicas, whole.random.pick(1, 1, 2, 3, 3, 3, 5)));
            final boolean hasKind = whole.random.chance(0.5);
            await(catalog.create(name, hasKind ? options.withMachine(KIND.name()) : options, false), entry ->
            {
                Violation.check(entry.actual().epoch() > 0, "C1",
                    "a client was given log {} before that log was formed", entry.id());
                id = entry.id();
                isAppending = false;
                append();
            });
        }
        else if (whole.hasRepairs && whole.isHealed && isDoomed())
        {
            rescue();
        }
        else if (whole.random.chance(isDoomed() && !whole.hasRepairs ? 0.1 : whole.isHealed ? 0 : dropChance))
        {
            drop();
        }
        else
        {
            if (whole.hasRepairs && !whole.isHealed && recoveries == 0 && whole.random.chance(0.3))
            {
                tryRecovery();
            }
            append();
            next();
        }
    }

    private void drop()
    {
        whole.onDropping(name);
        await(catalog.drop(name), entry ->
        {
            id = 0;
            whole.operator.doomed.remove(name);
        });
    }

    /**
     * Starts a recovery, but does not wait for it. The surviving replica may be lost too, in which case the log must be
     * recovered again or dropped.
     */
    private void tryRecovery()
    {
        recoveries++;
        final CompletableFuture<?> unused = catalog.recoveries().findSurvivors(name).thenCompose(this::recover)
            .whenComplete((found, failure) -> whole.events.after(0, () ->
            {
                recoveries--;
                if (reasonOf(failure) == Reason.FAULTED && id != 0)
                {
                    whole.operator.doomed.add(name);
                }
            }));
    }

    private CompletableFuture<LogSurvivors> recover(final LogSurvivors found)
    {
        final LogSurvivors.Replica best = found.best().orElse(null);
        if (best == null)
        {
            return CompletableFuture.completedFuture(found);
        }
        whole.events.after(0, () -> Violation.check(
            found.replicas().stream().allMatch(other -> other.certainSequence() <= best.lastSequence()),
            "C7", "the replica chosen for recovery lacks commands that another survivor has: " + found));
        return catalog.recoveries().recover(name, best.member()).thenApply(entry -> found);
    }

    /** Recovers the log if a replica has survived, and otherwise drops it. Called once the faults have ended. */
    private void rescue()
    {
        isWaiting = true;
        final CompletableFuture<?> unused = catalog.recoveries().findSurvivors(name).thenCompose(this::recover)
            .whenComplete((found, failure) -> whole.events.after(0, () ->
            {
                if (failure == null && !found.hasMajority() && found.best().isEmpty())
                {
                    drop();
                    return;
                }
                // For a leader timeout after a loss, the other replicas still report a majority.
                if (failure == null && whole.checker.entries.get(id).isSettled() && whole.operator.hasMajority(id))
                {
                    isServed = false;
                    whole.operator.doomed.remove(name);
                }
                next();
            }));
    }

    /** Checks that a request to recover a healthy log is refused. Call this when the nodes have settled. */
    public void examineHealthyLog()
    {
        recoveries++;
        final int leader = whole.checker.entries.get(id).wanted().leader();
        final CompletableFuture<?> unused = catalog.recoveries().findSurvivors(name)
            .thenCombine(catalog.recoveries().recover(name, leader).handle((entry, failure) -> reasonOf(failure)),
            (found, reason) -> found.hasMajority() && reason == Reason.MISUSE)
            .whenComplete((isRefused, failure) -> whole.events.after(0, () ->
            {
                Violation.check(failure == null && isRefused, "C7",
                    "the recovery of log {} should have been refused, because the log has a majority", id);
                recoveries--;
            }));
    }

    private static Reason reasonOf(final Throwable failure)
    {
        return SynodException.failureOf(failure).map(SynodFailure::reason).orElse(null);
    }

    private <T> void await(final CompletableFuture<T> request, final Consumer<T> onSuccess)
    {
        isWaiting = true;
        final CompletableFuture<T> unused = request.whenComplete((result, failure) -> whole.events.after(0, () ->
        {
            // Creating the log fails if a node that was chosen to run a replica loses its directory first.
            final Reason reason = reasonOf(failure);
            Violation.check(failure == null || (id == 0 && reason == Reason.NO_SUCH_LOG && whole.operator.hasLostDisks),
                "C5", "a request for log {} failed, although no other client uses its name: " + failure, id);
            if (failure == null)
            {
                onSuccess.accept(result);
            }
            next();
        }));
    }

    private void append()
    {
        if (isAppending)
        {
            return;
        }
        isAppending = true;
        final int logId = id;
        final long before = whole.checker.acknowledged(logId);
        final int firstEpoch = whole.checker.firstEpoch(logId);
        client.append(logId, (sequence, failure) ->
        {
            isAppending &= logId != id;
            if (failure == null && firstEpoch == whole.checker.firstEpoch(logId))
            {
                whole.checker.onAcknowledged(logId, sequence, before);
                isServed = whole.isHealed;
            }
        });
    }

    private static final class Idle implements MachineKind
    {
        @Override
        public String name()
        {
            return "idle";
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return (command, reply) -> {};
        }
    }
}

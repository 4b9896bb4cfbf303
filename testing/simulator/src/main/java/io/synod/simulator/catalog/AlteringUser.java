// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.synod.LogOptions;
import io.synod.client.catalog.CatalogClient;
import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.SimRandom;

/**
 * A simulated application that appends to one log of {@link WholeNodes} while two operators alter the log's options.
 * Each operator counts its alterations in a log property, so a lost or reverted alteration is detected.
 */
public final class AlteringUser
{
    private static final long PAUSE_NS = 1_500_000_000L;
    private static final List<String> OPERATORS = List.of("first", "second");

    public final String name;

    private final WholeNodes whole;
    private final LogsClient client;
    private final SimRandom random;
    /** For each operator, the number of its last alteration that has succeeded. */
    private final Map<String, Integer> confirmed = new TreeMap<>();
    /** The log's id; 0 until the log exists. */
    private int id;
    private int altering;

    public AlteringUser(final WholeNodes whole, final SimRandom random, final String name)
    {
        this.whole = whole;
        client = whole.connect(whole.events::after);
        this.random = random;
        this.name = name;
        create();
    }

    private CatalogClient connectCatalog()
    {
        return new CatalogClient(
            new FaultyCatalogLink(whole, client.catalog(), whole.events::after, true), random::nextLong);
    }

    private void create()
    {
        then(connectCatalog().create(name, LogOptions.defaults(), true), entry ->
        {
            id = entry.id();
            OPERATORS.forEach(operator -> alter(connectCatalog(), operator, 1));
        });
    }

    private void alter(final CatalogClient catalog, final String operator, final int number)
    {
        checkAlterations();
        if (whole.isHealed)
        {
            return;
        }
        final int replicas = random.pick(3, 3, 3, 4, 5);
        final int leader = random.chance(0.3) ? random.between(0, whole.machines.size() - 1) : MemberSet.NOBODY;
        final CompletableFuture<?> unused = append();
        altering++;
        then(catalog.alter(name, options -> (leader < 0 ? options.withoutLeader() : options.withLeader(leader))
            .withReplicas(replicas).withProperty(operator, Integer.toString(number))), entry ->
            {
                altering--;
                confirmed.put(operator, number);
                whole.events.after(random.exponential(PAUSE_NS), () -> alter(catalog, operator, number + 1));
            });
    }

    private void checkAlterations()
    {
        confirmed.forEach((operator, number) -> Violation.check(
            Integer.parseInt(whole.checker.entries.get(id).options().property(operator).orElse("0")) >= number,
            "Z4", "the options of log {} lack alteration {}, which was acknowledged", id, number));
    }

    /** Appends a command, and checks that the log still has every command that it acknowledged before. */
    public CompletableFuture<?> append()
    {
        final long before = whole.checker.acknowledged(id);
        final CompletableFuture<Void> acknowledged = new CompletableFuture<>();
        client.append(id, (sequence, failure) ->
        {
            if (failure == null)
            {
                whole.checker.onAcknowledged(id, sequence, before);
                acknowledged.complete(null);
            }
        });
        return acknowledged;
    }

    /** Describes what this application still waits for; null if nothing. */
    public String pending()
    {
        checkAlterations();
        return id == 0 || altering > 0 ? "a request for " + name + " has no response" : null;
    }

    private <T> void then(final CompletableFuture<T> request, final Consumer<T> onSuccess)
    {
        final CompletableFuture<T> unused = request.whenComplete((result, failure) -> whole.events.after(0, () ->
        {
            if (failure == null)
            {
                onSuccess.accept(result);
                return;
            }
            // Creating the log fails if a node that was chosen to run a replica loses its directory first.
            Violation.check(id == 0 && whole.operator.hasLostDisks, "C5",
                "a request for log {} should have succeeded, but failed: " + failure, id);
            create();
        }));
    }
}

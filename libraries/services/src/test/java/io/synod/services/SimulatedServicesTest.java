// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Caller;
import io.synod.services.events.EventQuery;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Services under faults, in virtual time. */
@Tag("slow")
class SimulatedServicesTest
{
    private static byte[] anyCommand(final Random random)
    {
        final String name = "user" + random.nextInt(3);
        return switch (random.nextInt(6))
        {
            case 0 -> Service.encode(Shop.class, shop -> shop.order(name,
                new Shop.Order("tea", random.nextInt(15), Shop.Size.SMALL, null, Set.of("a", "b"), null)));
            case 1 -> Service.encode(Shop.class, shop -> shop.remind(name, Duration.ofMillis(random.nextInt(900))));
            case 2 -> Service.encode(Shop.class, Shop::draw);
            case 3 -> random.nextInt(4) == 0 ? ServiceRequests.releasePresence(name) :
                ServiceRequests.holdPresence(name, Duration.ofSeconds(1));
            default -> Service.encode(Shop.class, shop -> shop.sell(name));
        };
    }

    private static byte[] booking(final Random random)
    {
        return Service.encode(Ledgers.V1.class,
            ledger -> ledger.book(new Ledgers.V1.Entry("user" + random.nextInt(3), random.nextInt(9), null)));
    }

    @Test
    void timersEventsAndPresencesAreDeterministicAndSurviveSnapshots()
    {
        Simulation.of(() -> Shop.create().withEventBuffer(1500))
            .clients(3, SimulatedServicesTest::anyCommand)
            .questions(1, random -> random.nextBoolean() ? Service.encode(Shop.class, shop -> shop.isHere("user1")) :
                EventQuery.encode(EventQuery.OLDEST, List.of(EventQuery.keyBytes("user1"))))
            .run(Seeds.first(6));
    }

    @Test
    void eachKeyOfEachCallerTakesEffectOnce()
    {
        final byte[] add = Service.encode(Wallets.class, wallets -> wallets.add(1));
        final Set<Long> seen = ConcurrentHashMap.newKeySet();
        Simulation.of(Wallets::create)
            .clients(3, random -> ServiceRequests.from(new Caller("user" + random.nextInt(3), "p/", true, true, false),
                ServiceRequests.withIdempotencyKey("key" + random.nextInt(5), Duration.ofDays(7), add)))
            .always(service ->
            {
                seen.addAll(service.state().balances.values());
                return !seen.contains(6L);
            })
            .run(Seeds.first(3));
        assertTrue(seen.contains(5L));
    }

    static final class FirstOfMany implements StateTest.Anything
    {
        final List<String> winners = new ArrayList<>();

        @Override
        public void touch()
        {
            winners.add(Map.of("ann", 1, "bob", 2).keySet().iterator().next());
        }
    }

    @Test
    void aDependenceOnTheOrderOfMapOfIsFound()
    {
        final Simulation<?> simulation = Simulation.of(() -> Service.of(StateTest.Anything.class, FirstOfMany::new))
            .clients(1, random -> Service.encode(StateTest.Anything.class, StateTest.Anything::touch)).commands(3);
        final String failure = assertThrows(AssertionError.class, () -> simulation.run(Seeds.of(1))).getMessage();
        assertTrue(failure.contains("at the end of seed 1 depends on the order of Set.of, Map.of"), failure);
    }

    interface Ranking extends StateTest.Anything
    {
        @Query
        String first();
    }

    static final class FirstInAQuery implements Ranking
    {
        @Override
        public String first()
        {
            return Set.of("ann", "bob").iterator().next();
        }
    }

    @Test
    void aQueryThatDependsOnTheOrderOfSetOfIsFound()
    {
        final Simulation<?> simulation = Simulation.of(() -> Service.of(Ranking.class, FirstInAQuery::new))
            .clients(1, random -> Service.encode(Ranking.class, Ranking::touch))
            .questions(1, random -> Service.encode(Ranking.class, Ranking::first)).commands(5);
        final String failure = assertThrows(AssertionError.class, () -> simulation.run(Seeds.of(1))).getMessage();
        assertTrue(failure.contains("the result of the query") && failure.contains("order of Set.of"), failure);
    }

    @Test
    void addingFieldsAndMethodsIsCompatible()
    {
        Simulation.of(Ledgers.V1::create)
            .clients(2, SimulatedServicesTest::booking)
            .clients(1, random -> Service.encode(Ledgers.V2.class, Ledgers.V2::turnover))
            .always(service -> service.state().count() >= 0)
            .upgradeTo(Ledgers.V2::create)
            .clients(1, random -> Service.encode(Ledgers.V2.class,
                ledger -> ledger.book(new Ledgers.V2.Entry("memo", "ann", 1, Ledgers.V2.Kind.CARD))))
            .run(Seeds.first(6));
    }

    @Test
    void anIncompatibleChangeIsReportedWithItsSeed()
    {
        assertFails(() -> Service.of(Ledgers.V2.class, Ledgers.Hasty::new).withVersion(2), "results differ");
        assertFails(
            () -> Service.of(Ledgers.Broken.class, Ledgers.Broken.State::new).withVersion(2), "book() was removed");
        assertFails(() -> Service.of(Ledgers.V2.class, Ledgers.V2.State::new), "withVersion(2)");
    }

    private static void assertFails(final Supplier<Service<?>> code, final String part)
    {
        final String failure = Simulation.of(Ledgers.V1::create).clients(2, SimulatedServicesTest::booking)
            .upgradeTo(code).findFailure(1).orElseThrow();
        assertTrue(failure.contains(part), failure);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.UnknownOutcomeException;
import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;
import io.synod.simulation.Simulation;
import io.synod.simulation.TestSeeds;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.StoreMachine;
import io.synod.testkit.LongForm;

import static io.synod.recipes.TestCluster.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What recipes promise, while programs and members pause and die, and links are cut. */
@Tag("long-rest")
@Tag("once")
@Tag("slow")
class RecipesSimulationTest
{
    private static final int SEEDS = Integer.getInteger("synod.seeds", LongForm.count(4, 2_000));

    private static void run(final int count, final Supplier<Program> programs)
    {
        Simulation.of(StoreMachine::new).programs(count, programs).run(TestSeeds.first(SEEDS));
    }

    /** What became of the elements of a queue. */
    private static final class Elements
    {
        private record Claim(ProgramHost host, ClaimedElement element)
        {
            private boolean isSure()
            {
                return host.isAlive() && element.isHeld();
            }
        }

        private int count;
        private final Set<String> left = new HashSet<>();
        private final Set<String> tried = new HashSet<>();
        private final Set<String> done = new HashSet<>();
        private final List<Claim> claims = new ArrayList<>();

        private void claim(final ProgramHost host, final ClaimedElement element)
        {
            claims.removeIf(other -> !other.isSure());
            assertFalse(element.isHeld() && claims.stream().anyMatch(other ->
                other.element().text().equals(element.text())), () -> element.text() + " has two claimers");
            claims.add(new Claim(host, element));
        }
    }

    /** Puts elements, and works on those of all. */
    private static final class Claimer extends SimulatedWorker
    {
        private Elements elements;
        private DistributedQueue queue;
        private int toPut = 4;

        @Override
        void run()
        {
            elements = host().shared(Elements.class, Elements::new);
            queue = DistributedQueue.of(store(), "claimed");
            put();
            claim();
        }

        private void put()
        {
            elements.count++;
            final String text = "element " + elements.count;
            then(queue.putAsync(bytes(text)), (number, thrown) ->
            {
                if (thrown == null && !elements.tried.contains(text))
                {
                    elements.left.add(text);
                }
                toPut--;
                if (toPut > 0)
                {
                    put();
                }
            });
        }

        private void claim()
        {
            then(queue.claimAsync(), (claimed, thrown) ->
            {
                assertNull(thrown);
                elements.claim(host(), claimed);
                later(random(1500), () -> end(claimed));
            });
        }

        private void end(final ClaimedElement claimed)
        {
            if (random(4) == 0)
            {
                then(claimed.release(), (nothing, thrown) -> claim());
                return;
            }
            elements.tried.add(claimed.text());
            elements.left.remove(claimed.text());
            then(claimed.doneAsync(), (isDone, thrown) ->
            {
                assertTrue(!isDone || elements.done.add(claimed.text()), () -> claimed.text() + " is done twice");
                claim();
            });
        }

        @Override
        boolean isOver()
        {
            return toPut == 0 && elements.left.isEmpty();
        }
    }

    @Test
    void eachElementIsClaimedUntilItIsDone()
    {
        run(4, Claimer::new);
    }

    /** Puts and takes, for some seconds. */
    private static final class Taker extends SimulatedWorker
    {
        private Elements elements;
        private DistributedQueue queue;
        private int rounds;

        @Override
        void run()
        {
            elements = host().shared(Elements.class, Elements::new);
            queue = DistributedQueue.of(store(), "taken");
            next();
        }

        private void next()
        {
            rounds++;
            elements.count++;
            final CompletableFuture<Long> put = queue.putAsync(bytes("element " + elements.count));
            final CompletableFuture<KeyValue> taken = queue.takeAsync();
            then(taken, (element, thrown) ->
                assertTrue(thrown != null || elements.done.add(element.text()), () -> element + " is taken twice"));
            later(random(500), () ->
            {
                taken.cancel(false);
                then(put, (number, thrown) -> next());
            });
        }

        @Override
        boolean isOver()
        {
            return rounds > 10;
        }
    }

    @Test
    void noElementIsTakenTwice()
    {
        run(4, Taker::new);
    }

    /** Waits for a permit, but not for long, and uses it for a while. */
    private static final class PermitUser extends SimulatedWorker
    {
        private static final int PERMITS = 2;

        /** All that had a permit. */
        private static final class Users
        {
            private record User(ProgramHost host, HeldLock permit)
            {
                private boolean isSure()
                {
                    return host.isAlive() && permit.isHeld();
                }
            }

            private final List<User> users = new ArrayList<>();

            private void add(final ProgramHost host, final HeldLock permit)
            {
                users.removeIf(user -> !user.isSure());
                users.add(new User(host, permit));
                final long sure = users.stream().filter(User::isSure).count();
                assertTrue(sure <= PERMITS, () -> "permits in use: " + sure);
            }
        }

        private Users users;
        private Acquirable permits;
        private int left = 6;

        @Override
        void run()
        {
            users = host().shared(Users.class, Users::new);
            permits = DistributedSemaphore.of(store(), "permits", PERMITS);
            next();
        }

        private void next()
        {
            final CompletableFuture<HeldLock> wanted = permits.acquireAsync();
            later(random(4000), () -> wanted.cancel(false));
            then(wanted, (permit, thrown) ->
            {
                if (thrown != null)
                {
                    later(random(100), this::next);
                    return;
                }
                users.add(host(), permit);
                left--;
                later(random(1000), () -> then(permit.release(), (nothing, failed) -> next()));
            });
        }

        @Override
        boolean isOver()
        {
            return left <= 0;
        }
    }

    @Test
    void noMorePermitsAreInUseThanThereAreAndAllGetSome()
    {
        run(5, PermitUser::new);
    }

    /** Who has gone through a barrier. */
    private static final class Rounds
    {
        private static final int PARTIES = 3;
        private static final int COUNT = 6;

        private int waiting;
        private boolean isOver;
        private final Map<Long, Integer> passed = new HashMap<>();

        private void pass(final long number)
        {
            assertTrue(passed.containsKey(number) || waiting >= PARTIES, "opened for " + waiting);
            assertTrue(passed.merge(number, 1, Integer::sum) <= PARTIES, "opened for too many");
            waiting--;
        }
    }

    /** Goes through a barrier again and again. */
    private static final class Walker extends SimulatedWorker
    {
        private Rounds rounds;
        private DistributedBarrier barrier;
        private long last;

        @Override
        void run()
        {
            rounds = host().shared(Rounds.class, Rounds::new);
            barrier = DistributedBarrier.of(store(), "walk", Rounds.PARTIES);
            walk(Rounds.COUNT);
        }

        private void walk(final int left)
        {
            if (left == 0)
            {
                rounds.isOver = true;
                return;
            }
            rounds.waiting++;
            then(barrier.awaitAsync(), (number, thrown) ->
            {
                if (thrown == null)
                {
                    rounds.pass(number);
                    assertTrue(number > last);
                    last = number;
                }
                else
                {
                    assertTrue(thrown instanceof UnknownOutcomeException, thrown::toString);
                }
                later(random(300), () -> walk(left - 1));
            });
        }

        @Override
        boolean isOver()
        {
            return rounds.isOver;
        }
    }

    @Test
    void aBarrierOpensForAllOrNobody()
    {
        run(4, Walker::new);
    }

    /** Changes keys, and follows them with little history. */
    private static final class Follower extends SimulatedWorker
    {
        private static final String KEYS = "keys/";

        private final Map<String, Long> told = new TreeMap<>();
        private LiveKeys live;
        private int left = 15;
        private boolean isSame;

        @Override
        void run()
        {
            then(store().keepHistory(1000), (nothing, thrown) -> change());
            live = LiveKeys.of(store(), KeyRange.prefix(KEYS), changes -> changes.forEach(change ->
            {
                final Long before = change.before().map(KeyValue::revision).orElse(null);
                final Long now = change.now().map(KeyValue::revision).orElse(null);
                assertEquals(before, now == null ? told.remove(change.key()) : told.put(change.key(), now));
            }));
        }

        private void change()
        {
            final String key = KEYS + random(8);
            left--;
            if (left < 0)
            {
                compare();
            }
            else if (random(3) == 0)
            {
                then(store().delete(key), (wasThere, thrown) -> change());
            }
            else
            {
                then(store().put(key, new byte[random(100)]), (revision, thrown) -> change());
            }
        }

        /** The others come to their end too, and then all must see the same. */
        private void compare()
        {
            then(store().list(KeyRange.prefix(KEYS)), (keys, thrown) ->
            {
                final Map<String, Long> there = new TreeMap<>();
                keys.forEach(key -> there.put(key.key(), key.revision()));
                isSame = there.equals(told) && there.keySet().equals(live.all().keySet());
                if (!isSame)
                {
                    later(100, this::compare);
                }
            });
        }

        @Override
        boolean isOver()
        {
            return isSame;
        }
    }

    @Test
    void liveKeysAreThoseOfTheStore()
    {
        run(4, Follower::new);
    }
}

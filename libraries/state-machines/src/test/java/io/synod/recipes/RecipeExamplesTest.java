// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The examples of the page about recipes, as they stand there: {@link RecipesPageTest}. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
class RecipeExamplesTest
{
    @TempDir
    private static Path directory;
    private static Store store;

    private volatile int limit;

    @BeforeAll
    static void start()
    {
        store = Store.on(TestCluster.node());
    }

    @AfterAll
    static void stop()
    {
        store.close();
    }

    @Test
    void counter() throws Exception
    {
        // begin counter
        final DistributedCounter orders = DistributedCounter.of(store, "orders");
        final long orderNumber = orders.add(1);
        // end counter
        assertEquals(1, orderNumber);
    }

    @Test
    void register() throws Exception
    {
        // begin register
        final DistributedRegister phase = DistributedRegister.of(store, "release/phase");
        final boolean isFirst = phase.compareAndSet(null, "testing".getBytes(UTF_8));
        final String now = phase.get().map(KeyValue::text).orElse("none");
        // end register
        assertTrue(isFirst);
        assertEquals("testing", now);
    }

    @Test
    void names() throws Exception
    {
        // begin names
        final UniqueNames users = UniqueNames.of(store, "users");
        final boolean isMine = users.claim("anna", "account 17");           // permanent
        final UniqueNames workers = UniqueNames.of(store, "workers");
        try (HeldName worker = workers.hold("worker-1", "host-a").orElseThrow())
        {
            work(worker.name());                                            // as long as worker.isHeld()
        }
        // end names
        assertTrue(isMine);
    }

    private static void work(final String text)
    {
        assertTrue(!text.isEmpty());
    }

    @Test
    void barrier() throws Exception
    {
        final String myPart = "part";
        final int parties = 1;
        // begin barrier
        final DistributedBarrier loaded = DistributedBarrier.of(store, "loaded", parties);
        work(myPart);
        loaded.await();                                                     // all parties have arrived
        // end barrier
    }

    @Test
    void queue() throws Exception
    {
        // begin queue
        final DistributedQueue mails = DistributedQueue.of(store, "mails");
        mails.put("to anna".getBytes(UTF_8));
        try (ClaimedElement mail = mails.claim())
        {
            work(mail.text());
            mail.done();                                                    // otherwise it is redelivered
        }
        // end queue
        assertTrue(mails.take(Duration.ZERO).isEmpty());
    }

    @Test
    void services() throws Exception
    {
        // begin services
        final ServiceRegistry payments = ServiceRegistry.of(store, "payments");
        final Registration here = payments.register("10.0.0.7:8080");       // until here.close(), or this process dies
        final List<String> addresses = payments.list();
        final Set<String> servers = new ConcurrentSkipListSet<>();
        final LiveKeys live = payments.listen(servers::add, servers::remove);
        // end services
        assertEquals(List.of("10.0.0.7:8080"), addresses);
        live.close();
        here.close();
    }

    @Test
    void config() throws Exception
    {
        // begin config
        final Path copy = directory.resolve("billing.properties");
        try (LiveConfig config = LiveConfig.of(store, "billing", copy))
        {
            config.awaitConnected(Duration.ofSeconds(5));                   // falls back to the file
            config.listen(texts -> limit = Integer.parseInt(texts.getOrDefault("limit", "100")));
            config.set("limit", "250");                                     // notifies all listeners
        }
        // end config
        assertTrue(limit == 100 || limit == 250);
    }

    @Test
    void liveKeys() throws Exception
    {
        // begin live
        try (LiveKeys prices = LiveKeys.of(store, KeyRange.prefix("prices/"), changes -> work(changes.toString())))
        {
            prices.started().join();
            final KeyValue milk = prices.all().get("prices/milk");          // null if there is none
            work("milk: " + milk);
        }
        // end live
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.synod.recipes.UnsureLog.Loss;

import static io.synod.recipes.TestCluster.loseLease;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Addresses that programs register and find. */
class ServiceRegistryTest extends TwoPrograms
{
    @Test
    void aServiceIsFoundWhileItsProcessLives() throws Exception
    {
        final ServiceRegistry mine = ServiceRegistry.of(store, "mail");
        final ServiceRegistry theirs = ServiceRegistry.of(other, "mail");
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        final Registration first = mine.register("host:1");
        try (LiveKeys live = theirs.listen(address -> told.add("+" + address), address -> told.add("-" + address)))
        {
            assertEquals("+host:1", told.poll(20, TimeUnit.SECONDS));
            final Registration second = theirs.register("host:2");
            assertEquals("+host:2", told.poll(20, TimeUnit.SECONDS));
            assertEquals(List.of("host:1", "host:2"), mine.list());
            second.close();
            assertEquals("-host:2", told.poll(20, TimeUnit.SECONDS));
            log.lose(Loss.ANSWER);
            loseLease(store);
            assertEquals("-host:1", told.poll(20, TimeUnit.SECONDS));
            assertEquals("+host:1", told.poll(20, TimeUnit.SECONDS), "it registers again by itself");
            first.close();
            assertEquals("-host:1", told.poll(20, TimeUnit.SECONDS));
            mine.register("host:3");
            assertEquals("+host:3", told.poll(20, TimeUnit.SECONDS));
            store.close();
            assertEquals("-host:3", told.poll(20, TimeUnit.SECONDS));
            assertTrue(live.all().isEmpty());
        }
    }

    @Test
    void anAddressIsFoundAsLongAsOneWhoHasRegisteredItLives() throws Exception
    {
        final ServiceRegistry mine = ServiceRegistry.of(store, "same");
        final ServiceRegistry theirs = ServiceRegistry.of(other, "same");
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        try (LiveKeys live = mine.listen(address -> told.add("+" + address), address -> told.add("-" + address)))
        {
            final Registration stays = mine.register("host:1");
            assertEquals("+host:1", told.poll(20, TimeUnit.SECONDS));
            for (final Loss loss : Loss.values())
            {
                final Registration goes = theirs.register("host:1");
                log.lose(loss);
                goes.close();
                assertEquals("-host:1", told.poll(20, TimeUnit.SECONDS));
                assertEquals("+host:1", told.poll(20, TimeUnit.SECONDS), "one of them is still open");
            }
            stays.close();
            assertEquals("-host:1", told.poll(20, TimeUnit.SECONDS));
            assertEquals(List.of(), theirs.list());
            assertTrue(live.all().isEmpty());
        }
    }
}

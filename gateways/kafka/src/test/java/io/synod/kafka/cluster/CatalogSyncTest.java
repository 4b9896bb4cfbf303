// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.kafka.KafkaCluster;
import io.synod.spi.LocalCatalog;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A usable copy of the catalog that lacks the last change. */
final class CatalogSyncTest
{
    private final AtomicInteger leaderChecks = new AtomicInteger();
    private volatile long revision = 1;
    private volatile long latestRevision = 1;
    private volatile long leaderBallot = 256;
    private final CatalogSync sync = new CatalogSync((LocalCatalog)Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[] {LocalCatalog.class}, (proxy, method, arguments) ->
        answer(method.getName())));

    private Object answer(final String method)
    {
        return switch (method)
        {
            case "revision" -> revision;
            case "latestRevision" -> CompletableFuture.completedFuture(latestRevision);
            case "leaderBallot" ->
            {
                leaderChecks.incrementAndGet();
                yield leaderBallot;
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    @BeforeEach
    void fallBehind() throws Exception
    {
        sync.current().get();
        latestRevision = 2;
    }

    @Test
    void aRequestWaitsForACatalogThatIsOnlySlow() throws Exception
    {
        final CompletableFuture<Void> recent = sync.recent();

        assertThrows(TimeoutException.class, () -> recent.get(400, TimeUnit.MILLISECONDS));
        revision = 2;
        recent.get();
    }

    @Test
    void aRequestStopsWaitingWhenTheCatalogLosesItsLeader() throws Exception
    {
        final CompletableFuture<Void> recent = sync.recent();
        KafkaCluster.await("checks of the leader", () -> leaderChecks.get() > 2);
        assertFalse(recent.isDone());

        leaderBallot = 0;
        final int checks = leaderChecks.get();
        recent.get();

        assertTrue(leaderChecks.get() <= checks + 2, "the next check ends the wait");
        revision = 2;
    }
}

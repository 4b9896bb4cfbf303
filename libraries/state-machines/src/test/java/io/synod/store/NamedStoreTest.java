// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.recipes.ElectionListener;
import io.synod.recipes.HeldLock;
import io.synod.recipes.LeaderElection;
import io.synod.recipes.LiveKeys;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A store on a named log, whose handles outlive the log. */
@Tag("slow")
@Tag("once")
final class NamedStoreTest
{
    private static final String NAME = "settings";
    private static final LogOptions STORE = LogOptions.defaults().withMachine(StoreKind.NAME);

    private final String members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];

    private static <T> T get(final CompletableFuture<T> future) throws Exception
    {
        return future.get(60, TimeUnit.SECONDS);
    }

    private SynodNode start(final Path directory) throws Exception
    {
        final SynodNode node = SynodNode.builder(0, members, directory).option("durability", "WRITTEN")
            .option("segmentLength", "4m").namedLogs().start();
        get(node.logs().create(NAME, STORE));
        return node;
    }

    /** A candidate can only log why it has left its election. */
    private static final class Candidacy extends Handler implements ElectionListener
    {
        private final CompletableFuture<Void> left = new CompletableFuture<>();
        private final Logger logger = Logger.getLogger("io.synod");

        Candidacy(final Store store)
        {
            logger.addHandler(this);
            LeaderElection.of(store, "election").run("candidate", this);
        }

        @Override
        public void onElected(final HeldLock leadership)
        {
            // Only the end matters.
        }

        @Override
        public void onLost()
        {
            // Only the end matters.
        }

        @Override
        public void publish(final LogRecord line)
        {
            if (line.getMessage().contains("has left its election"))
            {
                left.completeExceptionally(line.getThrown());
                close();
            }
        }

        @Override
        public void flush()
        {
            // Nothing is buffered.
        }

        @Override
        public void close()
        {
            logger.removeHandler(this);
        }
    }

    /** A store with a watch, a lease, a candidate and a copy of its keys. */
    private static final class Handles implements WatchListener
    {
        private final CompletableFuture<Void> seen = new CompletableFuture<>();
        private final CompletableFuture<Void> copyEnded = new CompletableFuture<>();
        private final Store store;
        private final Watch watch;
        private final HeldLease lease;
        private final Candidacy candidacy;

        Handles(final Store store) throws Exception
        {
            this.store = store;
            lease = get(store.newLease(Duration.ofSeconds(6)));
            watch = store.watch(KeyRange.prefix(""), 1, changes -> seen.complete(null));
            get(store.put("key", new byte[1]));
            get(seen);
            candidacy = new Candidacy(store);
        }

        @Override
        public void onChanges(final List<Change> changes)
        {
            // Only the end matters.
        }

        @Override
        public void onEnd(final Throwable why)
        {
            copyEnded.completeExceptionally(why);
        }

        void assertAllEnd(final Reason reason) throws Exception
        {
            assertFails(reason, watch.end());
            assertFails(reason, copyEnded);
            assertFails(reason, store.put("key", new byte[1]));
            assertFails(reason, store.newLease(Duration.ofSeconds(6)));
            assertFails(reason, candidacy.left);
            get(lease.lost());
            assertFalse(lease.isHeld());
        }

        private static void assertFails(final Reason reason, final CompletableFuture<?> future)
        {
            final Throwable cause = assertThrows(ExecutionException.class, () -> get(future)).getCause();
            assertEquals(reason, SynodException.failureOf(cause).orElseThrow().reason());
            assertTrue(cause.getMessage().contains("call log(\"" + NAME + "\")"), cause::getMessage);
        }
    }

    @Test
    void handlesEndWithTheNextStepAfterADropAndInANewCluster(@TempDir final Path directory) throws Exception
    {
        try (SynodClient client = SynodClient.builder(members).connect())
        {
            final SynodNode first = start(directory.resolve("first"));
            try (first)
            {
                use(client, Reason.NO_SUCH_LOG, () ->
                {
                    get(first.logs().drop(NAME));
                    get(first.logs().create(NAME, STORE));
                    return null;
                });
                use(client, Reason.CLUSTER_REPLACED, () ->
                {
                    first.close();
                    return start(directory.resolve("second"));
                });
            }
        }
    }

    /** {@code replacement} ends the log and creates another of its name; it returns a new node, or null. */
    @SuppressWarnings("try") // Nodes and copies work without being called.
    private static void use(final SynodClient client, final Reason reason, final Callable<SynodNode> replacement)
        throws Exception
    {
        try (Store store = Store.on(client.log(NAME)))
        {
            final Handles handles = new Handles(store);
            try (LiveKeys copy = LiveKeys.of(store, KeyRange.prefix(""), handles); SynodNode node = replacement.call())
            {
                handles.assertAllEnd(reason);
                try (Store again = Store.on(client.log(NAME)))
                {
                    assertTrue(get(again.get("key")).isEmpty());
                }
            }
        }
    }
}

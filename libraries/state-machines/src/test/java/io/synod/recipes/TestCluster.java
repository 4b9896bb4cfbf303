// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import org.agrona.IoUtil;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import io.synod.journal.Durability;
import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.store.StoreMachine;

/** A cluster of one member with a store: the same one for all test classes that are extended with it. */
final class TestCluster implements BeforeAllCallback
{
    private static final long PATIENCE_S = 30;
    private static final AtomicReference<SynodNode> NODE = new AtomicReference<>();

    /** Ends with the last test of this JVM. */
    private record Member(Path directory, SynodNode node) implements AutoCloseable
    {
        private static Member start()
        {
            try
            {
                final Path directory = Files.createTempDirectory("synod-recipes");
                // Without fsync, which can take longer than a recipe that must not wait allows for an answer.
                final NodeSetup config = SynodNode.builder(0, FreePorts.members(1), directory.resolve("member"))
                    .durability(Durability.WRITTEN).setup();
                return new Member(
                    directory, SynodNode.builder(config).stateMachine(new StoreMachine()).start());
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }

        @Override
        public void close()
        {
            node.close();
            IoUtil.delete(directory.toFile(), false);
        }
    }

    @Override
    public void beforeAll(final ExtensionContext context)
    {
        NODE.set(context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL)
            .computeIfAbsent(Member.class, key -> Member.start(), Member.class).node());
    }

    static SynodNode node()
    {
        return NODE.get();
    }

    static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static <T> T resultOf(final CompletableFuture<T> future) throws Exception
    {
        return future.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    /** Waits until there are so many keys. */
    static void awaitKeys(final Store store, final String prefix, final int count) throws Exception
    {
        final CompletableFuture<Void> there = new CompletableFuture<>();
        final int[] keys = {0};
        try (LiveKeys live = LiveKeys.of(store, KeyRange.prefix(prefix), changes ->
        {
            changes.forEach(change -> keys[0] += change.isDeleted() ? -1 : change.before().isEmpty() ? 1 : 0);
            if (keys[0] == count)
            {
                there.complete(null);
            }
        }))
        {
            resultOf(live.started());
            resultOf(there);
        }
    }

    /** Ends the lease that a store shares, as if it had not reached the cluster for too long. */
    static void loseLease(final Store store) throws Exception
    {
        resultOf(store.sharedLease()).close();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.recipes.DistributedLock;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The examples of the page about the store, as they stand there: {@code RecipesPageTest}. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoreExamplesTest
{
    private final BlockingQueue<List<Change>> printed = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory;

    private void print(final List<Change> changes)
    {
        printed.add(changes);
    }

    @Test
    void theyRun() throws Exception
    {
        final String members = FreePorts.members(1);
        // begin member
        final SynodNode node = SynodNode.builder(0, members, directory).stateMachine(new StoreMachine()).start();
        // end member
        // begin program
        final Store store = Store.on(node);
        final long revision = store.put("config/limit", "12".getBytes(UTF_8)).get();
        final String limit = store.get("config/limit").get().map(KeyValue::text).orElse("none");
        final Watch watch = store.watch(KeyRange.prefix("config/"), revision + 1, changes -> print(changes));
        // end program
        assertEquals("12", limit);
        store.put("config/limit", "13".getBytes(UTF_8)).get();
        assertEquals("13", printed.take().get(0).now().orElseThrow().text());
        assertFalse(watch.end().isDone());
        final byte[] me = "me".getBytes(UTF_8);
        // begin transaction
        final TxnResult result = store.commit(
            Txn.when(Condition.isMissing("leader")).then(Op.put("leader", me)).otherwise(Op.get("leader"))).get();
        // end transaction
        assertTrue(result.succeeded());
        store.close();
        node.close();
    }

    /** The members of {@code synod node} have none. */
    @Test
    void whoHasNoStoreIsToldSo() throws Exception
    {
        final NodeSetup config = SynodNode.builder(0, FreePorts.members(1), directory.resolve("plain")).setup();
        try (SynodNode node = SynodNode.builder(config).start(); Store store = Store.on(node))
        {
            for (final CompletableFuture<?> future : List.of(store.put("config/limit", new byte[1]),
                store.get("config/limit"), DistributedLock.of(store, "nightly").acquireAsync()))
            {
                final ExecutionException ex =
                    assertThrows(ExecutionException.class, () -> future.get(20, TimeUnit.SECONDS));
                assertTrue(ex.getMessage().contains("hosts no state machine: pass one to NodeBuilder.stateMachine"),
                    ex.getMessage());
            }
        }
    }
}

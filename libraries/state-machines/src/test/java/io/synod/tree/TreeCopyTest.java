// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.Consistency;
import io.synod.testkit.PartialLog;
import io.synod.tree.TreeDriver.Client;
import io.synod.tree.TreeOp.Lifetime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** When a copy begins, when it begins again, and when it is too old to be shown. */
@Timeout(value = 20, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TreeCopyTest implements TreeFollower
{
    private static final long MAX_AGE_MS = 400;

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final TreeCopy copy = new TreeCopy(new OneMember(), loop, System::nanoTime, MAX_AGE_MS);
    /** Used by the loop alone, as all below. */
    private TreeDriver member = new TreeDriver();
    private Client client = member.open();
    private boolean isReached = true;
    private boolean isAllowed = true;
    private int commands;
    private Applied last;
    private int replaced;

    /** Answers at once, on the loop. */
    private final class OneMember extends PartialLog
    {
        @Override
        public CompletableFuture<byte[]> submitAsync(final byte[] command)
        {
            commands++;
            if (!isAllowed)
            {
                throw new IllegalArgumentException("no right");
            }
            return isReached ? CompletableFuture.completedFuture(member.answerTo(command)) : new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
        {
            return !isReached ? new CompletableFuture<>() :
                CompletableFuture.completedFuture(member == null ? new byte[9] : member.ask(query));
        }
    }

    @Override
    public void onApplied(final Applied applied)
    {
        last = applied;
    }

    @Override
    public void onReplaced()
    {
        replaced++;
    }

    @AfterEach
    void end()
    {
        copy.close();
        loop.shutdown();
    }

    private void onLoop(final Runnable task) throws Exception
    {
        loop.submit(task).get();
    }

    /** A test that never gets there ends by its time limit. */
    private void await(final BooleanSupplier condition) throws Exception
    {
        while (!loop.submit(condition::getAsBoolean).get())
        {
            // Each look waits for the loop.
        }
    }

    @Test
    void itIsCurrentAsLongAsItKnowsHowFarTheTreeIs() throws Exception
    {
        assertFalse(copy.isCurrent());
        copy.start(this);
        await(copy::isCurrent);
        copy.found().get();
        onLoop(() -> member.create(client, "/a", Lifetime.PERSISTENT));
        await(() -> last != null && last.view().find("/a") != null);
        onLoop(() -> isReached = false);
        await(() -> !copy.isCurrent());
    }

    @Test
    void anotherClusterIsCopiedAnew() throws Exception
    {
        onLoop(() ->
        {
            for (int i = 0; i < 1_000; i++)
            {
                member.create(client, "/old" + i, Lifetime.PERSISTENT);
            }
        });
        copy.start(this);
        await(copy::isCurrent);
        onLoop(() ->
        {
            member = new TreeDriver();
            client = member.open();
            member.create(client, "/new", Lifetime.PERSISTENT);
        });
        await(() -> replaced == 3 && last != null && last.view().find("/new") != null);
        assertEquals(5, last.view().nodeCount());
    }

    @Test
    void whoeverHasNoRightIsTold() throws Exception
    {
        onLoop(() -> isAllowed = false);
        copy.start(this);
        assertEquals("no right", assertThrows(ExecutionException.class, copy.found()::get).getCause().getMessage());
    }

    @Test
    void membersWithoutATreeGetNoCommands() throws Exception
    {
        onLoop(() -> member = null);
        copy.start(this);
        assertTrue(assertThrows(ExecutionException.class, copy.found()::get).getMessage()
            .contains("no ZooKeeper tree"));
        onLoop(() -> assertEquals(0, commands));
    }
}

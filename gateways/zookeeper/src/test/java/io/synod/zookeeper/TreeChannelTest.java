// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Test;

import io.synod.testkit.PartialLog;
import io.synod.tree.Applied;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeMachine;
import io.synod.tree.TreeRequest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

class TreeChannelTest
{
    private final List<CompletableFuture<Void>> sent = new ArrayList<>();
    private final List<String> seen = new ArrayList<>();
    private final TreeChannel channel = new TreeChannel(new SilentLog(), Runnable::run, new NoListener());

    /** Takes commands, and lets the test say what becomes of them. */
    private final class SilentLog extends PartialLog
    {
        @Override
        public CompletableFuture<Void> submitWithoutAnswer(final byte[] command)
        {
            sent.add(new CompletableFuture<>());
            return sent.get(sent.size() - 1);
        }
    }

    private static class NoListener implements TreeChannel.Listener
    {
        @Override
        public void onStep(final Applied step)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public void onReplaced()
        {
            // Waiters are told by themselves.
        }

        @Override
        public void onBatchEnd()
        {
            // Nothing is written here.
        }

        @Override
        public void onCapacity()
        {
            // Nobody waits for it.
        }
    }

    private static Applied stepOf(final TreeRequest.Origin origin)
    {
        return new Applied(null, origin, 0, List.of(), List.of(), null);
    }

    /** Each wakes a thread, and on all members at that. */
    @Test
    void stepsOfOthersWakeNobodyUnlessSomethingIsWatched()
    {
        final Queue<Runnable> loop = new ArrayDeque<>();
        final List<Applied> steps = new ArrayList<>();
        final TreeChannel lazy = new TreeChannel(new SilentLog(), loop::add, new NoListener()
        {
            @Override
            public void onStep(final Applied step)
            {
                steps.add(step);
            }
        });
        final Applied ofOther = stepOf(new TreeRequest.Origin(1, 1));
        lazy.onApplied(ofOther);
        assertEquals(0, loop.size());
        lazy.catchUp();
        assertEquals(List.of(ofOther), steps);

        lazy.onApplied(ofOther);
        lazy.watch(true);
        loop.remove().run();
        assertEquals(2, steps.size(), "one that came just before the watch");
        lazy.onApplied(ofOther);
        loop.remove().run();
        assertEquals(3, steps.size());
        lazy.watch(false);

        lazy.send(origin ->
        {
            lazy.onApplied(stepOf(origin));
            return new byte[0];
        }, step -> seen.add("own"));
        loop.remove().run();
        assertEquals(List.of("own"), seen);
        while (loop.isEmpty())
        {
            lazy.onApplied(ofOther);
        }
        loop.remove().run();
        assertEquals(4 + 64, steps.size(), "they are not kept for ever");
    }

    @Test
    void whatOthersHaveDoneIsSeenBeforeARequestIsAnswered()
    {
        final Clients clients =
            new Clients(new SilentLog(), task -> fail("nobody waits for it"), GatewayConfig.listen(null),
                new ClusterHealth(() -> true, () -> true));
        final TreeMachine machine = new TreeMachine();
        machine.follow(clients.treeChannel);
        final SimTree tree = new SimTree();
        tree.append(TreeRequest.hello(new TreeRequest.Origin(1, 1)), 1);
        tree.apply(0, machine);
        final SimConnection connection = new SimConnection(clients);
        connection.send(new RecordWriter().writeInt(0).writeLong(0).writeInt(10_000).writeLong(0)
            .writeBytes(new byte[16]));
        connection.deliver();
        assertEquals(1, clients.treeChannel.view().step());
    }

    @Test
    void whatMakesNoStepIsDoneWhenTheMembersHaveIt()
    {
        channel.report(origin -> TreeRequest.touch(origin, List.of(1L)), () -> seen.add("heard"));
        assertEquals(List.of(), seen);
        sent.get(0).complete(null);
        assertEquals(List.of("heard"), seen);
        channel.report(origin -> TreeRequest.touch(origin, List.of(1L)), () -> seen.add("lost"));
        sent.get(1).completeExceptionally(new IllegalStateException("closed"));
        assertEquals(List.of("heard", "lost"), seen);
    }

    @Test
    void aChangeWaitsForItsStepUnlessItIsLost()
    {
        channel.send(TreeRequest::hello, step -> seen.add("first " + step));
        channel.send(TreeRequest::hello, step -> seen.add("second " + step));
        sent.get(0).complete(null);
        assertEquals(List.of(), seen);
        sent.get(1).completeExceptionally(new IllegalStateException("unknown outcome"));
        assertEquals(List.of("second null"), seen);
        channel.onReplaced();
        assertEquals(List.of("second null", "first null"), seen);
    }

    @Test
    void anOwnStepWaitsUntilPeersHaveConfirmedTheTree() throws InterruptedException
    {
        final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
        final AtomicBoolean isConfirmed = new AtomicBoolean();
        final TreeChannel held = new TreeChannel(new SilentLog(), loop::add, new NoListener()
        {
            @Override
            public void onStep(final Applied step)
            {
                seen.add("step");
            }
        });
        held.holdUntil(isConfirmed::get);
        held.onApplied(stepOf(new TreeRequest.Origin(1, 1)));
        held.send(origin ->
        {
            held.onApplied(stepOf(origin));
            return new byte[0];
        }, step -> seen.add("own"));
        loop.remove().run();
        assertEquals(List.of("step"), seen, "a replay is not queued up");

        isConfirmed.set(true);
        loop.poll(1, TimeUnit.MINUTES).run();
        assertEquals(List.of("step", "step", "own"), seen);
    }
}

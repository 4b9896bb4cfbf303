// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import io.synod.UnknownOutcomeException;
import io.synod.testkit.PartialLog;

/**
 * Sends the commands of a gateway, in one session of the log after the other. When a session ends, what it has sent and
 * what is not in the log yet is lost, and nobody is told which; what it has not sent goes into the next one.
 */
final class SimLog extends PartialLog
{
    /** A command on its way. */
    private static final class Sent
    {
        private final byte[] command;
        private final CompletableFuture<Void> future = new CompletableFuture<>();
        private boolean isInLog;

        private Sent(final byte[] command)
        {
            this.command = command;
        }
    }

    /** How many commands may be under way. */
    private static final int WINDOW = 4;

    private final SimTree tree;
    private final Deque<Sent> unsent = new ArrayDeque<>();
    private final Deque<Sent> sent = new ArrayDeque<>();
    private long session;

    SimLog(final SimTree tree)
    {
        this.tree = tree;
        session = tree.newLogSession();
    }

    @Override
    public CompletableFuture<Void> submitWithoutAnswer(final byte[] command)
    {
        unsent.add(new Sent(command));
        return unsent.getLast().future;
    }

    /** Some commands get further, unless there is nobody who takes them. */
    void work(final Random random)
    {
        if (!tree.hasLeader())
        {
            return;
        }
        while (!unsent.isEmpty() && sent.size() < WINDOW && random.nextInt(4) > 0)
        {
            sent.add(unsent.poll());
        }
        deliver(random);
        while (!sent.isEmpty() && sent.peek().isInLog && random.nextInt(4) > 0)
        {
            sent.poll().future.complete(null);
        }
    }

    /** What was sent may arrive when its sender is gone. Returns false if nothing is left. */
    boolean deliver(final Random random)
    {
        for (final Sent next : sent)
        {
            if (!next.isInLog)
            {
                if (!tree.hasLeader() || random.nextInt(3) == 0)
                {
                    return true;
                }
                next.isInLog = true;
                tree.append(next.command, session);
            }
        }
        return false;
    }

    /** The members have not heard of the gateway for too long. */
    void endSession()
    {
        final Deque<Sent> lost = new ArrayDeque<>(sent);
        sent.clear();
        session = tree.newLogSession();
        lost.forEach(each -> each.future.completeExceptionally(new UnknownOutcomeException("the session has ended")));
    }
}

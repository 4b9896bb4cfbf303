// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import io.synod.node.AtExit;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.store.Store;
import io.synod.store.StoreMachine;

/** The main of a child process, which is to end in some way: {@link EndOfProgramTest}. */
final class EndingProgram
{
    static final String READY = "ready";
    static final String FAILS = "fails";
    static final String WORKS = "works";
    static final String MEMBER = "member";

    private EndingProgram()
    {
    }

    /**
     * Begins something, and leaves it to others to end it. Arguments: what it is, the members of the cluster, and a
     * directory if this process is one of them.
     */
    public static void main(final String[] args) throws Exception
    {
        if (MEMBER.equals(args[0]))
        {
            final SynodNode node =
                SynodNode.builder(0, args[1], Path.of(args[2])).stateMachine(new StoreMachine()).start();
            final Store store = Store.on(node);
            AtExit.close(store, node);
            DistributedLock.of(store, "held").acquire();
            System.out.println(READY);
            return;
        }
        final SynodClient client = SynodClient.builder(args[1]).connect();
        final Store store = Store.on(client);
        if (FAILS.equals(args[0]))
        {
            DistributedLock.of(store, "failed").acquire();
            throw new IllegalStateException("the job has failed");
        }
        final CompletableFuture<Void> isWorking = new CompletableFuture<>();
        final CompletableFuture<Void> isLeading = new CompletableFuture<>();
        final SingletonJob job = SingletonJob.start(store, "nightly", "the child", leadership ->
        {
            isWorking.complete(null);
            new CompletableFuture<Void>().get();
        });
        final Candidate candidate = LeaderElection.of(store, "exits").run("the child", new ElectionListener()
        {
            @Override
            public void onElected(final HeldLock leadership)
            {
                isLeading.complete(null);
            }

            @Override
            public void onLost()
            {
                System.exit(1);
            }
        });
        AtExit.close(job, candidate, store, client);
        isWorking.get();
        isLeading.get();
        System.out.println(READY);
        new CompletableFuture<Void>().get();
    }
}

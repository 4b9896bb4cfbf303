// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.synod.SynodException;
import io.synod.client.Members;
import io.synod.client.futures.Callbacks;
import io.synod.client.futures.LogFutures;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.LoopTask;
import io.synod.client.loop.RemoteClient;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.support.Causes;
import io.synod.transport.aeron.MemberAddresses;

/** Runs a {@link ClusterAdmin}'s calls, on a client's loop. */
sealed interface AdminPoller extends AutoCloseable
{
    /** Returns when the call is over. */
    void run(AdminCall call) throws InterruptedException;

    /** Connects to the given members. Does nothing and returns false if the connection follows membership changes. */
    boolean tryConnect(MemberAddresses members);

    @Override
    void close();

    /** Uses the loop and the connection of a {@link LogFutures}. The connection follows the membership. */
    record Shared(ClientLoop loop, LogFutures futures) implements AdminPoller
    {
        @Override
        public void run(final AdminCall call) throws InterruptedException
        {
            if (Thread.interrupted())
            {
                throw new InterruptedException();
            }
            final CompletableFuture<Void> over = futures.client().call(call);
            try
            {
                loop.await(over, Long.MAX_VALUE);
                over.get();
            }
            catch (final ExecutionException ex)
            {
                throw SynodException.unsafeToRetry(Causes.reasonOf(ex), ex.getCause().getMessage(), ex.getCause());
            }
            finally
            {
                over.cancel(false);
            }
        }

        @Override
        public boolean tryConnect(final MemberAddresses members)
        {
            return false;
        }

        @Override
        public void close()
        {
            // The connection belongs to the log.
        }
    }

    /** Runs a separate loop on the calling thread, so that calls work even if a node in this process stalls. */
    final class Dedicated implements AdminPoller
    {
        private final ClientConfig config;
        /** Null once it is closed. */
        private Shared calls;

        Dedicated(final ClientConfig config)
        {
            this.config = config;
            open(config.members());
        }

        private void open(final MemberAddresses members)
        {
            final ClientLoop loop = config.withMembers(members).newDedicatedLoop();
            calls = new Shared(
                loop, new LogFutures(loop, Callbacks.onThreads(), task -> connect(loop, task), () -> {}));
            try
            {
                calls.futures.client();
                loop.awaitOpen();
            }
            catch (final Throwable ex)
            {
                close();
                throw ex;
            }
        }

        private static RemoteClient connect(final ClientLoop loop, final LoopTask task)
        {
            final RemoteClient client = new RemoteClient(loop.connect(task, null), Members.NOBODY, 0);
            client.core().members().asAdministrator();
            return client;
        }

        @Override
        public void run(final AdminCall call) throws InterruptedException
        {
            if (calls == null)
            {
                throw new SynodException(Reason.CLOSED,
                    "this ClusterAdmin was closed, or could not connect to the other members");
            }
            calls.run(call);
        }

        @Override
        public boolean tryConnect(final MemberAddresses members)
        {
            close();
            open(members);
            return true;
        }

        @Override
        public void close()
        {
            final Shared open = calls;
            calls = null;
            if (open != null)
            {
                Closing.closeAll(open.futures, open.loop::close);
            }
        }
    }
}

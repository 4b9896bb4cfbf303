// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import org.agrona.concurrent.IdleStrategy;

import io.synod.Appender;
import io.synod.SynodException;
import io.synod.client.ClientCore;
import io.synod.client.Members;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.ClientConnection;
import io.synod.client.aeron.PollingThreads;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.futures.LogFutures;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.transport.aeron.MemberAddresses;

/** Runs a {@link ClusterAdmin}'s calls, on the thread that polls its connection. */
sealed interface AdminPoller extends AutoCloseable
{
    /** Returns when the call is over. */
    void run(AdminCall call) throws InterruptedException;

    /** Connects to the given members. Does nothing and returns false if the connection follows membership changes. */
    boolean tryConnect(MemberAddresses members);

    @Override
    void close();

    /** Uses the polling thread and the connection of a {@link LogFutures}. The connection follows the membership. */
    record Shared(LogFutures futures) implements AdminPoller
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

    /** Polls a dedicated connection on the calling thread, so that calls work even if a node in this process stalls. */
    final class Caller implements AdminPoller
    {
        private final IdleStrategy idle = PollingThreads.newBlockingIdleStrategy();
        private final ClientConfig config;
        private RemoteClient client;

        Caller(final ClientConfig config)
        {
            this.config = config;
            client = open(config.members());
        }

        private RemoteClient open(final MemberAddresses members)
        {
            final RemoteClient opened = RemoteClient.over(
                ClientConnection.open(config.transport(), members, config.clientIdentity(), config.responseHost()),
                config.times(), Members.NOBODY, 0, closed -> {}, () -> null);
            opened.core().members().asAdministrator();
            return opened;
        }

        @Override
        public void run(final AdminCall call) throws InterruptedException
        {
            if (client.obstacle() == Appender.CLOSED)
            {
                throw new SynodException(Reason.CLOSED,
                    "this ClusterAdmin was closed, or could not connect to the other members");
            }
            call.begin().accept(client.core().admin());
            try
            {
                do
                {
                    if (Thread.interrupted())
                    {
                        throw new InterruptedException();
                    }
                    idle.idle(client.poll(ClientCore.NO_COMMANDS));
                }
                while (!call.isOver().test(client));
            }
            finally
            {
                client.core().admin().cancel();
            }
        }

        @Override
        public boolean tryConnect(final MemberAddresses members)
        {
            close();
            client = open(members);
            return true;
        }

        @Override
        public void close()
        {
            client.close();
        }
    }
}

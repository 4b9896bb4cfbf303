// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;

/**
 * Delays a connection's writes until the watches that it requested before them have started. jetcd's {@code watch}
 * returns without waiting for the server, yet applications expect the watch to see their next write. That works in
 * etcd, which creates a watch at once, in memory. This gateway must first ask the leader for the revision at which the
 * watch starts, and the write could overtake that query.
 */
final class WatchOrder extends ServerTransportFilter implements ServerInterceptor
{
    private static final Attributes.Key<Connection> OF_TRANSPORT = Attributes.Key.create("synod-watch-order");
    private static final Context.Key<Connection> OF_CALL = Context.key("synod-watch-order");

    /**
     * The methods that are delayed. Reads are not delayed: without a leader, a watch takes seconds to start, and
     * serializable reads must work meanwhile.
     */
    private static final Set<String> WRITES = Set.of(
        "Put", "DeleteRange", "Txn", "Compact", "LeaseRevoke", "Lock", "Unlock", "Campaign", "Proclaim", "Resign");

    /**
     * Returns the connection of the watch call that is starting on this thread. A call through the JSON API gets a new
     * instance, because its connection carries no other call at the same time.
     */
    static Connection connection()
    {
        final Connection connection = OF_CALL.get();
        return connection == null ? new Connection() : connection;
    }

    @Override
    public Attributes transportReady(final Attributes attributes)
    {
        return attributes.toBuilder().set(OF_TRANSPORT, new Connection()).build();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        final ServerCall<Q, A> call, final Metadata headers, final ServerCallHandler<Q, A> next)
    {
        final Connection connection = call.getAttributes().get(OF_TRANSPORT);
        final String method = call.getMethodDescriptor().getBareMethodName();
        if (connection != null && "Watch".equals(method))
        {
            return Contexts.interceptCall(Context.current().withValue(OF_CALL, connection), call, headers, next);
        }
        final ServerCall.Listener<Q> listener = next.startCall(call, headers);
        return connection != null && WRITES.contains(method) ? new Write<>(listener, connection) : listener;
    }

    /** The delayed writes of one connection. Used only by that connection's thread. */
    static final class Connection
    {
        /** Completes when all watches so far have a revision and all delayed writes have started. Never fails. */
        private CompletableFuture<?> barrier = CompletableFuture.completedFuture(null);

        /** Delays the writes that arrive from now on until a future is done, with or without success. */
        void delayWritesUntil(final CompletableFuture<?> revision)
        {
            barrier = CompletableFuture.allOf(barrier, revision).exceptionally(ex -> null);
        }
    }

    /** Delays a write by deferring {@link #onHalfClose}, in which gRPC runs a unary method. */
    private static final class Write<Q> extends SimpleForwardingServerCallListener<Q>
    {
        private final Connection connection;
        private boolean isEnded;

        private Write(final ServerCall.Listener<Q> listener, final Connection connection)
        {
            super(listener);
            this.connection = connection;
        }

        @Override
        public void onHalfClose()
        {
            if (connection.barrier.isDone())
            {
                super.onHalfClose();
            }
            else
            {
                connection.delayWritesUntil(connection.barrier.thenRun(Context.current().wrap(this::startLate)));
            }
        }

        /**
         * Starts the delayed call, unless it has ended meanwhile. If a lock call were started after it had ended, it
         * would never be removed from the lock's queue.
         */
        private synchronized void startLate()
        {
            if (!isEnded)
            {
                super.onHalfClose();
            }
        }

        @Override
        public synchronized void onCancel()
        {
            isEnded = true;
            super.onCancel();
        }

        @Override
        public synchronized void onComplete()
        {
            isEnded = true;
            super.onComplete();
        }
    }
}

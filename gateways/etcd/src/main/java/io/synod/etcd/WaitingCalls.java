// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/**
 * Tracks long-running calls: streams, locks and campaigns. When the gateway closes, or has had no leader for some time,
 * this class fails them with an error that makes clients retry at another gateway. Otherwise gRPC would cancel them,
 * and clients do not retry a cancelled call. A client that waits for a lock or an election keeps its place in the
 * queue, if it retries with the same lease.
 */
final class WaitingCalls implements ServerInterceptor, AutoCloseable
{
    private static final Set<String> QUEUED_METHODS = Set.of(
        LockGrpc.getLockMethod().getFullMethodName(), ElectionGrpc.getCampaignMethod().getFullMethodName());

    /** How long a call with etcd's require-leader header may wait without a leader. A failover takes less time. */
    private static final long REQUIRE_LEADER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(Answers.TIMEOUT_SECONDS);

    private final Set<WaitingCall<?, ?>> open = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        final ServerCall<Q, A> call, final Metadata headers, final ServerCallHandler<Q, A> next)
    {
        final MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        if (method.getType() == MethodDescriptor.MethodType.UNARY &&
            !QUEUED_METHODS.contains(method.getFullMethodName()))
        {
            return next.startCall(call, headers);
        }
        final WaitingCall<Q, A> waiting = new WaitingCall<>(call, RequireLeader.isNeeded() ? REQUIRE_LEADER_TIMEOUT_NS :
            // As in etcd, a watch stays open and resumes when there is a leader again.
            method.equals(WatchGrpc.getWatchMethod()) ? Long.MAX_VALUE : TIMEOUT_NS);
        open.add(waiting);
        final ServerCall.Listener<Q> listener = next.startCall(waiting, headers);
        if (isClosed)
        {
            waiting.end(EtcdError.STOPPED);
        }
        return new SimpleForwardingServerCallListener<>(listener)
        {
            @Override
            public void onCancel()
            {
                open.remove(waiting);
                super.onCancel();
            }

            @Override
            public void onComplete()
            {
                open.remove(waiting);
                super.onComplete();
            }
        };
    }

    boolean isEmpty()
    {
        return open.isEmpty();
    }

    /** Fails the calls that have waited too long without a leader. {@code sinceNs} is when a leader was last seen. */
    void endWithoutLeader(final long sinceNs, final long nowNs)
    {
        open.stream().filter(call -> nowNs - sinceNs >= call.timeoutNs && nowNs - call.startNs >= call.timeoutNs)
            .forEach(call -> call.end(EtcdError.NO_LEADER));
    }

    @Override
    public void close()
    {
        isClosed = true;
        open.forEach(call -> call.end(EtcdError.STOPPED));
    }

    /** A call that another thread may terminate. Later responses are dropped. */
    private static final class WaitingCall<Q, A> extends SimpleForwardingServerCall<Q, A>
    {
        private final long startNs = System.nanoTime();
        private final long timeoutNs;
        private boolean isEnded;

        private WaitingCall(final ServerCall<Q, A> call, final long timeoutNs)
        {
            super(call);
            this.timeoutNs = timeoutNs;
        }

        private void end(final EtcdError why)
        {
            close(why.exception().getStatus(), new Metadata());
        }

        @Override
        public synchronized void sendHeaders(final Metadata headers)
        {
            if (!isEnded)
            {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(final A message)
        {
            if (!isEnded)
            {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void close(final Status status, final Metadata trailers)
        {
            if (!isEnded)
            {
                isEnded = true;
                super.close(status, trailers);
            }
        }
    }
}

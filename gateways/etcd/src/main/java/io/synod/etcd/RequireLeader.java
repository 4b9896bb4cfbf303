// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/**
 * Implements etcd's require-leader header: rejects calls with this header while the local member has no leader. Open
 * watches with this header are then terminated too, or their clients would wait forever at an isolated member.
 */
record RequireLeader(ClusterView cluster) implements ServerInterceptor
{
    private static final Metadata.Key<String> HAS_LEADER =
        Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Boolean> IS_NEEDED = Context.keyWithDefault("hasleader", false);

    /** Whether the call that is starting on this thread requires a leader. */
    static boolean isNeeded()
    {
        return IS_NEEDED.get();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        final ServerCall<Q, A> call, final Metadata headers, final ServerCallHandler<Q, A> next)
    {
        if (!"true".equals(headers.get(HAS_LEADER)))
        {
            return next.startCall(call, headers);
        }
        if (!cluster.hasLeader())
        {
            call.close(EtcdError.NO_LEADER.exception().getStatus(), new Metadata());
            return new ServerCall.Listener<>()
            {
            };
        }
        return Contexts.interceptCall(Context.current().withValue(IS_NEEDED, true), call, headers, next);
    }
}

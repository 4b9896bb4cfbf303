// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.http;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.google.protobuf.Message;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;

/** Maps HTTP paths to gRPC methods. */
final class Routes
{
    /**
     * A method's path is {@code path} followed by the method's name, in lower case and without {@code prefix}. For
     * example, {@code LeaseGrant} is at {@code /v3/lease/grant}.
     */
    private record BasePath(String path, String prefix)
    {
    }

    private static final Map<String, List<BasePath>> BASE_PATHS = Map.of(
        KVGrpc.SERVICE_NAME, List.of(new BasePath("/v3/kv/", "")),
        LeaseGrpc.SERVICE_NAME, List.of(new BasePath("/v3/lease/", "lease"), new BasePath("/v3/kv/lease/", "lease")),
        ClusterGrpc.SERVICE_NAME, List.of(new BasePath("/v3/cluster/member/", "member")),
        MaintenanceGrpc.SERVICE_NAME, List.of(new BasePath("/v3/maintenance/", "")),
        AuthGrpc.SERVICE_NAME, List.of(new BasePath("/v3/auth/", "auth"), new BasePath("/v3/auth/user/", "user"),
            new BasePath("/v3/auth/role/", "role")),
        ElectionGrpc.SERVICE_NAME, List.of(new BasePath("/v3/election/", "")),
        LockGrpc.SERVICE_NAME, List.of(new BasePath("/v3/lock/", "")));

    /** etcd's irregular paths, each mapped to the regular path of the same method. */
    private static final Map<String, String> IRREGULAR = Map.of(
        "/v3/kv/compaction", "/v3/kv/compact",
        "/v3/maintenance/transfer-leadership", "/v3/maintenance/moveleader",
        "/v3/auth/user/changepw", "/v3/auth/user/changepassword",
        "/v3/auth/user/grant", "/v3/auth/user/grantrole",
        "/v3/auth/user/revoke", "/v3/auth/user/revokerole",
        "/v3/auth/role/grant", "/v3/auth/role/grantpermission",
        "/v3/auth/role/revoke", "/v3/auth/role/revokepermission");

    private final Map<String, MethodDescriptor<Message, Message>> methods = new HashMap<>();

    Routes(final List<ServerServiceDefinition> services)
    {
        for (final ServerServiceDefinition service : services)
        {
            for (final BasePath base : BASE_PATHS.getOrDefault(service.getServiceDescriptor().getName(), List.of()))
            {
                service.getMethods().forEach(method -> add(base, method.getMethodDescriptor()));
            }
        }
        methods.put("/v3/auth/authenticate", typed(AuthGrpc.getAuthenticateMethod()));
        IRREGULAR.forEach((path, derived) -> methods.put(path, methods.get(derived)));
        methods.put("/v3/watch", typed(WatchGrpc.getWatchMethod()));
    }

    private void add(final BasePath base, final MethodDescriptor<?, ?> method)
    {
        final String name = method.getBareMethodName().toLowerCase(Locale.ROOT);
        if (name.startsWith(base.prefix()))
        {
            methods.put(base.path() + name.substring(base.prefix().length()), typed(method));
        }
    }

    @SuppressWarnings("unchecked")
    private static MethodDescriptor<Message, Message> typed(final MethodDescriptor<?, ?> method)
    {
        // All methods use protobuf messages.
        return (MethodDescriptor<Message, Message>)method;
    }

    /** Returns null for an unknown path. Older clients use {@code /v3alpha} or {@code /v3beta} for the same methods. */
    MethodDescriptor<Message, Message> methodOf(final String path)
    {
        return methods.get(path.replaceFirst("^/v3(alpha|beta)/", "/v3/"));
    }
}

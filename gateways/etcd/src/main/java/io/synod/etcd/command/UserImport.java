// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.command;

import java.util.Base64;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleListRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import io.grpc.Channel;

import io.synod.etcd.snapshot.EtcdUsers;
import io.synod.protocol.ConfigException;

/** Copies the users and roles of a snapshot to a gateway. */
record UserImport(Channel channel, String endpoint)
{
    /** Protobuf field numbers in the UserAdd request. jetcd's generated message lacks these fields. */
    private static final int OPTIONS_FIELD = 3;
    private static final int HASH_FIELD = 4;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /**
     * Copies users and roles, then calls {@code copyKeys}. If the snapshot has authentication enabled, this method
     * enables authentication before the keys are copied, so that no key is ever unprotected. {@code copyKeys} then gets
     * a channel that is signed in as a temporary user.
     */
    void copyBefore(final EtcdUsers found, final Consumer<Channel> copyKeys)
    {
        if (!found.isEmpty())
        {
            checkHasNoUsers();
            found.roles().forEach(this::add);
            found.users().forEach(this::add);
        }
        if (!found.isEnabled())
        {
            copyKeys.accept(channel);
            return;
        }
        final String name = "synod-import-" + UUID.randomUUID();
        final String password = UUID.randomUUID().toString();
        auth(channel).userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(password).build());
        grant(name, "root");
        auth(channel).authEnable(AuthEnableRequest.getDefaultInstance());
        final Channel asRoot = Login.signIn(channel, name, password);
        copyKeys.accept(asRoot);
        auth(asRoot).userDelete(AuthUserDeleteRequest.newBuilder().setName(name).build());
    }

    private static AuthGrpc.AuthBlockingStub auth(final Channel to)
    {
        return AuthGrpc.newBlockingStub(to).withDeadlineAfter(Endpoints.CALL_SECONDS, TimeUnit.SECONDS);
    }

    private void checkHasNoUsers()
    {
        if (auth(channel).userList(AuthUserListRequest.getDefaultInstance()).getUsersCount() > 0 ||
            auth(channel).roleList(AuthRoleListRequest.getDefaultInstance()).getRolesCount() > 0)
        {
            throw new ConfigException("the cluster at " + endpoint + " already has users or roles, and so has the " +
                "snapshot: import into a new cluster, or add --without-users to keep the cluster's users");
        }
    }

    private static UnknownFieldSet hash(final ByteString hashed)
    {
        return UnknownFieldSet.newBuilder().addField(HASH_FIELD, UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(ByteString.copyFrom(Base64.getEncoder().encode(hashed.toByteArray()))).build()).build();
    }

    /**
     * Adds a role. Older versions of etcd may have stored permissions that the gateway would reject. A permission that
     * starts at the empty key is changed to start at the smallest valid key. A permission that covers no key is
     * dropped.
     */
    private void add(final Role role)
    {
        final String name = role.getName().toStringUtf8();
        auth(channel).roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
        for (final Permission permission : role.getKeyPermissionList())
        {
            final ByteString key = permission.getKey().isEmpty() ? ZERO : permission.getKey();
            final ByteString end = permission.getRangeEnd();
            final boolean hasKeys = end.isEmpty() ? !permission.getKey().isEmpty() :
                end.equals(ZERO) || ByteString.unsignedLexicographicalComparator().compare(key, end) < 0;
            if (hasKeys)
            {
                auth(channel).roleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder().setName(name)
                    .setPerm(permission.toBuilder().setKey(key)).build());
            }
        }
    }

    private void add(final User user)
    {
        final String name = user.getName().toStringUtf8();
        auth(channel).userAdd(AuthUserAddRequest.newBuilder().setName(name).setUnknownFields(
            user.getPassword().isEmpty() ? EtcdUsers.options(OPTIONS_FIELD, true) : hash(user.getPassword())).build());
        user.getRolesList().forEach(role -> grant(name, role));
    }

    private void grant(final String user, final String role)
    {
        auth(channel).userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
    }
}

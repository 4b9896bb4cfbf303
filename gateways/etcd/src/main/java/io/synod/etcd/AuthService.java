// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthDisableResponse;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthEnableResponse;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleAddResponse;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleDeleteResponse;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGetResponse;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionResponse;
import io.etcd.jetcd.api.AuthRoleListRequest;
import io.etcd.jetcd.api.AuthRoleListResponse;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthRoleRevokePermissionResponse;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserAddResponse;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordResponse;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserDeleteResponse;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGetResponse;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleResponse;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.AuthUserListResponse;
import io.etcd.jetcd.api.AuthUserRevokeRoleRequest;
import io.etcd.jetcd.api.AuthUserRevokeRoleResponse;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.User;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

/** etcd's Auth service: manages users, roles and key permissions. */
final class AuthService extends AuthGrpc.AuthImplBase
{
    /** Protobuf field numbers in etcd's user requests. jetcd's generated messages lack these fields. */
    private static final int OPTIONS_FIELD = 3;
    private static final int NO_PASSWORD_FIELD = 1;
    private static final int ADDED_HASH_FIELD = 4;
    private static final int CHANGED_HASH_FIELD = 3;

    private final Access access;
    private final Passwords passwords;
    private final Headers headers;

    AuthService(final Access access, final Passwords passwords, final Headers headers)
    {
        this.access = access;
        this.passwords = passwords;
        this.headers = headers;
    }

    /** Returns the service definition, including AuthStatus, which the generated classes lack. */
    ServerServiceDefinition definition()
    {
        return MissingCalls.addTo(this, MissingCalls.STATUS, (request, observer) ->
            Answers.send(observer, () -> access.users().thenApply(
                users -> MissingCalls.authStatus(headers.now(), users.isEnabled, users.revision))));
    }

    private <T> void change(
        final StreamObserver<T> observer, final UnaryOperator<Users> change, final Function<ResponseHeader, T> answer)
    {
        final Access.Caller caller = Access.caller();
        Answers.send(observer,
            () -> access.change(caller, change).thenApply(users -> answer.apply(headers.now())));
    }

    /** Hashes the password here, so that it is never replicated. Checks permissions first, as hashing is slow. */
    private <T> void changeWithPassword(
        final StreamObserver<T> observer,
        final Supplier<CompletableFuture<ByteString>> hash,
        final BiFunction<Users, ByteString, Users> change,
        final Function<ResponseHeader, T> answer)
    {
        final Access.Caller caller = Access.caller();
        Answers.send(observer, () -> access.requireAdmin().thenCompose(checked -> hash.get())
            .thenCompose(hashed -> access.change(caller, users -> change.apply(users, hashed)))
            .thenApply(users -> answer.apply(headers.now())));
    }

    /**
     * Returns the hash to store. As in etcd, a password takes precedence over a {@code hashedPassword}, which is read
     * by its field number because the generated messages lack it.
     */
    private CompletableFuture<ByteString> hashOf(final String password, final Message request, final int hashField)
    {
        final List<ByteString> given = request.getUnknownFields().getField(hashField).getLengthDelimitedList();
        final String hashed = given.isEmpty() ? "" : given.get(given.size() - 1).toStringUtf8();
        return password.isEmpty() && !hashed.isEmpty() ? CompletableFuture.completedFuture(Passwords.parse(hashed)) :
            passwords.hash(password);
    }

    private <T> void read(final StreamObserver<T> observer, final BiFunction<Users, Rights, T> answer)
    {
        final Access.Caller caller = Access.caller();
        Answers.send(observer, () -> access.users().thenApply(
            users -> answer.apply(users, access.rightsOf(caller, users))));
    }

    @Override
    public void authenticate(final AuthenticateRequest request, final StreamObserver<AuthenticateResponse> observer)
    {
        final String address = Access.caller().address();
        Answers.send(observer, () -> access.users().thenCompose(users ->
        {
            EtcdError.AUTH_NOT_ENABLED.throwIf(!users.isEnabled);
            final User user = users.find(request.getName());
            EtcdError.AUTHENTICATION_FAILED.throwIf(user == null);
            if (user.getPassword().isEmpty())
            {
                // etcd has no status code for this error.
                throw Status.UNKNOWN.withDescription("auth: authentication failed, password was given for no " +
                    "password user").asRuntimeException();
            }
            return passwords.verify(address, request.getPassword(), user.getPassword()).thenCompose(isCorrect ->
            {
                EtcdError.AUTHENTICATION_FAILED.throwIf(!isCorrect);
                return access.signIn(users, user);
            }).thenApply(token -> AuthenticateResponse.newBuilder().setHeader(headers.now()).setToken(token).build());
        }));
    }

    @Override
    public void authEnable(final AuthEnableRequest request, final StreamObserver<AuthEnableResponse> observer)
    {
        change(observer, Users::enable, header -> AuthEnableResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void authDisable(final AuthDisableRequest request, final StreamObserver<AuthDisableResponse> observer)
    {
        change(observer, Users::disable, header -> AuthDisableResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userAdd(final AuthUserAddRequest request, final StreamObserver<AuthUserAddResponse> observer)
    {
        changeWithPassword(observer, () -> hasNoPassword(request) ?
            CompletableFuture.completedFuture(ByteString.EMPTY) :
            hashOf(request.getPassword(), request, ADDED_HASH_FIELD),
            (users, hashed) -> users.add(request.getName(), hashed),
            header -> AuthUserAddResponse.newBuilder().setHeader(header).build());
    }

    private static boolean hasNoPassword(final AuthUserAddRequest request)
    {
        try
        {
            boolean hasNone = false;
            for (final ByteString options : request.getUnknownFields().getField(OPTIONS_FIELD).getLengthDelimitedList())
            {
                hasNone = UnknownFieldSet.parseFrom(options).getField(NO_PASSWORD_FIELD).getVarintList().contains(1L);
            }
            return hasNone;
        }
        catch (final InvalidProtocolBufferException ex)
        {
            throw Status.INVALID_ARGUMENT.withDescription("synod: the options of a user cannot be read")
                .withCause(ex).asRuntimeException();
        }
    }

    @Override
    public void userGet(final AuthUserGetRequest request, final StreamObserver<AuthUserGetResponse> observer)
    {
        read(observer, (users, rights) ->
        {
            rights.checkUser(request.getName());
            return AuthUserGetResponse.newBuilder().setHeader(headers.now())
                .addAllRoles(users.user(request.getName()).getRolesList()).build();
        });
    }

    @Override
    public void userList(final AuthUserListRequest request, final StreamObserver<AuthUserListResponse> observer)
    {
        read(observer, (users, rights) ->
        {
            rights.checkAdmin();
            return AuthUserListResponse.newBuilder().setHeader(headers.now()).addAllUsers(users.names()).build();
        });
    }

    @Override
    public void userDelete(final AuthUserDeleteRequest request, final StreamObserver<AuthUserDeleteResponse> observer)
    {
        change(observer, users -> users.remove(request.getName()),
            header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userChangePassword(
        final AuthUserChangePasswordRequest request, final StreamObserver<AuthUserChangePasswordResponse> observer)
    {
        changeWithPassword(observer, () -> hashOf(request.getPassword(), request, CHANGED_HASH_FIELD),
            (users, hashed) -> users.withPassword(request.getName(), hashed),
            header -> AuthUserChangePasswordResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userGrantRole(
        final AuthUserGrantRoleRequest request, final StreamObserver<AuthUserGrantRoleResponse> observer)
    {
        change(observer, users -> users.grant(request.getUser(), request.getRole()),
            header -> AuthUserGrantRoleResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userRevokeRole(
        final AuthUserRevokeRoleRequest request, final StreamObserver<AuthUserRevokeRoleResponse> observer)
    {
        change(observer, users -> users.revoke(request.getName(), request.getRole()),
            header -> AuthUserRevokeRoleResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleAdd(final AuthRoleAddRequest request, final StreamObserver<AuthRoleAddResponse> observer)
    {
        change(observer, users -> users.addRole(request.getName()),
            header -> AuthRoleAddResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleGet(final AuthRoleGetRequest request, final StreamObserver<AuthRoleGetResponse> observer)
    {
        read(observer, (users, rights) ->
        {
            rights.checkRole(request.getRole());
            return AuthRoleGetResponse.newBuilder().setHeader(headers.now())
                .addAllPerm(users.role(request.getRole()).getKeyPermissionList()).build();
        });
    }

    @Override
    public void roleList(final AuthRoleListRequest request, final StreamObserver<AuthRoleListResponse> observer)
    {
        read(observer, (users, rights) ->
        {
            rights.checkAdmin();
            return AuthRoleListResponse.newBuilder().setHeader(headers.now()).addAllRoles(users.roleNames()).build();
        });
    }

    @Override
    public void roleDelete(final AuthRoleDeleteRequest request, final StreamObserver<AuthRoleDeleteResponse> observer)
    {
        change(observer, users -> users.removeRole(request.getRole()),
            header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleGrantPermission(
        final AuthRoleGrantPermissionRequest request, final StreamObserver<AuthRoleGrantPermissionResponse> observer)
    {
        change(observer, users ->
        {
            EtcdError.PERMISSION_NOT_GIVEN.throwIf(!request.hasPerm());
            return users.grant(request.getName(), request.getPerm());
        }, header -> AuthRoleGrantPermissionResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleRevokePermission(
        final AuthRoleRevokePermissionRequest request, final StreamObserver<AuthRoleRevokePermissionResponse> observer)
    {
        change(observer, users -> users.revoke(request.getRole(), request.getKey(), request.getRangeEnd()),
            header -> AuthRoleRevokePermissionResponse.newBuilder().setHeader(header).build());
    }
}

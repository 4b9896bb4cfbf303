// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;

import io.synod.UnknownOutcomeException;
import io.synod.store.Refusal;
import io.synod.store.StoreException;
import io.synod.support.Causes;

/** etcd's errors. Clients identify them by status code and exact text. */
enum EtcdError
{
    EMPTY_KEY(Status.Code.INVALID_ARGUMENT, "key is not provided"),
    KEY_NOT_FOUND(Status.Code.INVALID_ARGUMENT, "key not found"),
    VALUE_PROVIDED(Status.Code.INVALID_ARGUMENT, "value is provided"),
    LEASE_PROVIDED(Status.Code.INVALID_ARGUMENT, "lease is provided"),
    TOO_MANY_OPS(Status.Code.INVALID_ARGUMENT, "too many operations in txn request"),
    DUPLICATE_KEY(Status.Code.INVALID_ARGUMENT, "duplicate key given in txn request"),
    REQUEST_TOO_LARGE(Status.Code.INVALID_ARGUMENT, "request is too large"),
    COMPACTED(Status.Code.OUT_OF_RANGE, "mvcc: required revision has been compacted"),
    FUTURE_REVISION(Status.Code.OUT_OF_RANGE, "mvcc: required revision is a future revision"),
    LEASE_NOT_FOUND(Status.Code.NOT_FOUND, "requested lease not found"),
    LEASE_EXISTS(Status.Code.FAILED_PRECONDITION, "lease already exists"),
    LEASE_TTL_TOO_LARGE(Status.Code.OUT_OF_RANGE, "too large lease TTL"),
    AUTH_NOT_ENABLED(Status.Code.FAILED_PRECONDITION, "authentication is not enabled"),
    NO_ROOT_USER(Status.Code.FAILED_PRECONDITION, "root user does not exist"),
    NO_ROOT_ROLE(Status.Code.FAILED_PRECONDITION, "root user does not have root role"),
    USER_EMPTY(Status.Code.INVALID_ARGUMENT, "user name is empty"),
    USER_EXISTS(Status.Code.FAILED_PRECONDITION, "user name already exists"),
    USER_NOT_FOUND(Status.Code.FAILED_PRECONDITION, "user name not found"),
    ROLE_EMPTY(Status.Code.INVALID_ARGUMENT, "role name is empty"),
    ROLE_EXISTS(Status.Code.FAILED_PRECONDITION, "role name already exists"),
    ROLE_NOT_FOUND(Status.Code.FAILED_PRECONDITION, "role name not found"),
    ROLE_NOT_GRANTED(Status.Code.FAILED_PRECONDITION, "role is not granted to the user"),
    PERMISSION_NOT_GIVEN(Status.Code.INVALID_ARGUMENT, "permission not given"),
    PERMISSION_NOT_GRANTED(Status.Code.FAILED_PRECONDITION, "permission is not granted to the role"),
    PERMISSION_DENIED(Status.Code.PERMISSION_DENIED, "permission denied"),
    AUTHENTICATION_FAILED(Status.Code.INVALID_ARGUMENT, "authentication failed, invalid user ID or password"),
    INVALID_TOKEN(Status.Code.UNAUTHENTICATED, "invalid auth token"),
    INVALID_AUTH_MANAGEMENT(Status.Code.INVALID_ARGUMENT, "invalid auth management"),
    TOO_MANY_REQUESTS(Status.Code.RESOURCE_EXHAUSTED, "too many requests"),
    NOT_LEADER(Status.Code.FAILED_PRECONDITION, "not leader"),
    BAD_TRANSFEREE(Status.Code.FAILED_PRECONDITION, "bad leader transferee"),
    /** etcd has no status code for this error. */
    TRANSFER_TIMEOUT(Status.Code.UNKNOWN, "request timed out, leader transfer took too long"),
    NO_SPACE(Status.Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded"),
    NO_LEADER(Status.Code.UNAVAILABLE, "no leader"),
    TIMEOUT(Status.Code.UNAVAILABLE, "request timed out"),
    STOPPED(Status.Code.UNAVAILABLE, "server stopped");

    private final Status.Code code;
    private final String text;

    EtcdError(final Status.Code code, final String text)
    {
        this.code = code;
        this.text = "etcdserver: " + text;
    }

    StatusRuntimeException exception()
    {
        return code.toStatus().withDescription(text).asRuntimeException();
    }

    void throwIf(final boolean isViolated)
    {
        if (isViolated)
        {
            throw exception();
        }
    }

    /** Returns why the store refused a request, or null if the exception is not a refusal. */
    static Refusal refusalOf(final Throwable ex)
    {
        return Causes.unwrap(ex) instanceof StoreException refused ? refused.refusal() : null;
    }

    /** Turns the store's refusal of an unknown lease into an empty result. */
    static <T> CompletableFuture<Optional<T>> emptyIfNoLease(final CompletableFuture<T> query)
    {
        return query.handle((found, ex) ->
        {
            if (ex != null && refusalOf(ex) != Refusal.NO_LEASE)
            {
                throw new CompletionException(ex);
            }
            return Optional.ofNullable(found);
        });
    }

    /** Translates an exception into the gRPC error for the client. */
    static Throwable of(final Throwable ex)
    {
        final Throwable cause = Causes.unwrap(ex);
        if (cause instanceof StatusRuntimeException || cause instanceof StatusException)
        {
            return cause;
        }
        if (cause instanceof StoreException refused)
        {
            return of(refused);
        }
        if (cause instanceof IllegalArgumentException)
        {
            // The request has passed etcd's validation, so only a size limit can have failed.
            return REQUEST_TOO_LARGE.exception();
        }
        // Report an unknown outcome as a timeout, which tells the client to check before it retries.
        return cause instanceof UnknownOutcomeException || cause instanceof TimeoutException ? TIMEOUT.exception() :
            cause instanceof IllegalStateException || cause instanceof InterruptedException ? STOPPED.exception() :
            Status.INTERNAL.withDescription(cause.toString()).withCause(cause).asRuntimeException();
    }

    private static Throwable of(final StoreException ex)
    {
        return switch (ex.refusal())
        {
            case COMPACTED -> COMPACTED.exception();
            case FUTURE_REVISION -> FUTURE_REVISION.exception();
            case NO_LEASE -> LEASE_NOT_FOUND.exception();
            case LEASE_EXISTS -> LEASE_EXISTS.exception();
            case NO_KEY -> KEY_NOT_FOUND.exception();
            case LIMIT -> REQUEST_TOO_LARGE.exception();
            case NO_RIGHT -> PERMISSION_DENIED.exception();
            case NO_SPACE -> NO_SPACE.exception();
            case ANSWER_TOO_LONG ->
                Status.RESOURCE_EXHAUSTED.withDescription("synod: " + ex.getMessage()).asRuntimeException();
            default -> Status.INTERNAL.withDescription("synod: " + ex.getMessage()).asRuntimeException();
        };
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.User;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import io.synod.Consistency;
import io.synod.store.Refusal;
import io.synod.store.Store;
import io.synod.store.StoreException;

/**
 * Says what the client of a call may do. While users count, the store is asked about them after each call has come, so
 * that none is done with a right that was taken before it was sent; calls that wait at the same time share the answer.
 */
final class Access implements ServerInterceptor
{
    /** Who a client says it is, and the address that it calls from, which is the same for all that speak JSON. */
    record Caller(String token, SSLSession session, String address)
    {
    }

    /**
     * How long a gateway that knows that users do not count goes without asking again. A call that enables them waits
     * as long before it is answered.
     */
    private static final long TRUST_MS = 1_000;
    private static final long TRUST_NS = TimeUnit.MILLISECONDS.toNanos(TRUST_MS);

    /** How long a sign-in waits for the gateway's public key to be stored. */
    private static final long PUBLISH_SECONDS = 5;
    private static final int LEASES_AT_ONCE = 32;

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final Caller NOBODY = new Caller(null, null, "");
    private static final Context.Key<Caller> CALLER = Context.keyWithDefault("caller", NOBODY);

    /** What the leader has said of the users, in reply to a query that was asked at a time. */
    private record Known(Users users, long askedNs)
    {
        boolean isTrusted(final long forNs)
        {
            return !users.isEnabled && System.nanoTime() - askedNs < forNs;
        }
    }

    private final Store store;
    private final ClusterView cluster;
    private final LeaderWatch leader;
    private final boolean usesCertificates;
    private final Tokens tokens = new Tokens();
    private volatile Known known = new Known(Users.NONE, System.nanoTime() - TRUST_NS);
    private CompletableFuture<Known> asking = CompletableFuture.completedFuture(known);
    /** For calls that have come since that was asked; null if there are none. */
    private CompletableFuture<Known> waiting;

    /** If {@code usesCertificates} is set, the common name in a client's certificate is that of a user. */
    Access(
        final Store store, final ClusterView cluster, final LeaderWatch leader, final boolean usesCertificates)
    {
        this.leader = leader;
        this.store = store;
        this.cluster = cluster;
        this.usesCertificates = usesCertificates;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        final ServerCall<Q, A> call, final Metadata headers, final ServerCallHandler<Q, A> next)
    {
        final String token = headers.containsKey(TOKEN) ? headers.get(TOKEN) : headers.get(AUTHORIZATION);
        final SSLSession session =
            usesCertificates ? call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) : null;
        final boolean isLogin = "Authenticate".equals(call.getMethodDescriptor().getBareMethodName());
        return token == null && session == null && !isLogin ? next.startCall(call, headers) : Contexts.interceptCall(
            Context.current().withValue(CALLER, new Caller(token, session, addressOf(call))), call, headers, next);
    }

    private static String addressOf(final ServerCall<?, ?> call)
    {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress address ?
            address.getAddress().getHostAddress() : "";
    }

    /** Of the call that begins on this thread. */
    static Caller caller()
    {
        return CALLER.get();
    }

    /** What the client of the call that begins on this thread may do. */
    CompletableFuture<Rights> rights()
    {
        return rights(caller());
    }

    CompletableFuture<Rights> rights(final Caller caller)
    {
        return current().thenApply(now -> rightsOf(caller, now.users()));
    }

    /** The same for calls that are answered without a leader, too: then as far as the nearest member knows. */
    CompletableFuture<Rights> rightsNearby(final Caller caller)
    {
        return leader.newestOr(() -> current().thenApply(Known::users), this::nearest)
            .thenApply(users -> rightsOf(caller, users));
    }

    /** The same for calls that only ask the nearest member. */
    CompletableFuture<Rights> nearestRights()
    {
        final Caller caller = caller();
        // A member that lags may not have the key of the gateway that has just issued the token.
        return nearest().thenApply(users -> rightsOf(caller, users)).exceptionallyCompose(ex ->
            Status.fromThrowable(ex).getCode() == Status.Code.UNAUTHENTICATED ? rightsNearby(caller) :
                CompletableFuture.failedFuture(ex));
    }

    /**
     * Runs a query that any authenticated client may make, even without a leader. It runs beside the check, so that a
     * gateway that is cut off waits for the leader only once.
     */
    <T> CompletableFuture<T> ifKnown(final Supplier<CompletableFuture<T>> query)
    {
        final CompletableFuture<Void> checked = rightsNearby(caller()).thenAccept(Rights::checkKnown);
        final CompletableFuture<T> answer = query.get();
        return checked.thenCompose(may -> answer);
    }

    /** Answers a call for administrators that the gateway does not support. Others get the same refusal as in etcd. */
    <T> void refuseAsUnsupported(final StreamObserver<T> observer, final String why)
    {
        Answers.send(observer, () -> rightsNearby(caller()).thenApply(rights ->
        {
            rights.checkAdmin();
            throw Status.UNIMPLEMENTED.withDescription("synod: " + why).asRuntimeException();
        }));
    }

    private CompletableFuture<Users> nearest()
    {
        final Known now = known;
        return now.isTrusted(TRUST_NS) ? CompletableFuture.completedFuture(now.users()) :
            // That member may be behind.
            read(now, Consistency.LOCAL).thenApply(found -> found.users().orNewer(known.users()));
    }

    /** The users as they are now. */
    CompletableFuture<Users> users()
    {
        return ask().thenApply(Known::users);
    }

    Rights rightsOf(final Caller caller, final Users users)
    {
        return !users.isEnabled ? Rights.ALL : new Rights(users, caller.token() == null ? nameOf(caller.session()) :
            tokens.ownerOf(users, caller.token().replaceFirst("^Bearer ", "")));
    }

    private static String nameOf(final SSLSession session)
    {
        try
        {
            final Certificate[] chain = session == null ? new Certificate[0] : session.getPeerCertificates();
            return chain.length == 0 ? "" : CommonName.of(((X509Certificate)chain[0]).getSubjectX500Principal());
        }
        catch (final SSLPeerUnverifiedException ex)
        {
            return "";
        }
    }

    /** The users as they are now, or a little later. */
    private CompletableFuture<Known> current()
    {
        final Known now = known;
        if (!now.isTrusted(TRUST_NS))
        {
            return ask();
        }
        if (!now.isTrusted(TRUST_NS / 2))
        {
            // So that nobody has to wait for it, if there are calls all the time.
            ask().exceptionally(ex -> null);
        }
        return CompletableFuture.completedFuture(now);
    }

    private synchronized CompletableFuture<Known> ask()
    {
        if (waiting != null)
        {
            return waiting;
        }
        if (asking.isDone())
        {
            asking = read(known, Consistency.LINEARIZABLE).thenApply(this::learn);
            return asking;
        }
        // What is under way may be older than this call.
        final CompletableFuture<Known> next = new CompletableFuture<>();
        waiting = next;
        asking.whenComplete((before, ex) -> askAgain(next)).exceptionally(ex -> null);
        return next;
    }

    private void askAgain(final CompletableFuture<Known> next)
    {
        final CompletableFuture<Known> begun;
        synchronized (this)
        {
            waiting = null;
            begun = ask();
        }
        begun.whenComplete((now, ex) -> complete(next, now, ex)).exceptionally(ex -> null);
    }

    private static <T> void complete(final CompletableFuture<T> next, final T value, final Throwable ex)
    {
        if (ex == null)
        {
            next.complete(value);
        }
        else
        {
            next.completeExceptionally(ex);
        }
    }

    private Known learn(final Known now)
    {
        known = now;
        return now;
    }

    private CompletableFuture<Known> read(final Known before, final Consistency consistency)
    {
        final long askedNs = System.nanoTime();
        final byte[] old = before.users().toBytes();
        return store.users(old, consistency).handle((bytes, ex) ->
        {
            if (ex != null && !isOfEarlierRelease(ex))
            {
                throw new CompletionException(ex);
            }
            return new Known(ex != null || bytes == old ? before.users() : Users.of(bytes), askedNs);
        });
    }

    /**
     * Whether a member does not know of users, so that there are none. Whatever else hinders the reading, there may be
     * some. Only a member's own refusal has a revision.
     */
    private static boolean isOfEarlierRelease(final Throwable ex)
    {
        return (ex instanceof CompletionException ? ex.getCause() : ex) instanceof StoreException refused &&
            refused.refusal() == Refusal.MALFORMED && refused.revision() > 0;
    }

    /**
     * Changes the users, if the caller may. The change gets the present users, and is applied again to newer ones if
     * another change came first.
     */
    CompletableFuture<Users> change(final Caller caller, final UnaryOperator<Users> change)
    {
        return ask().thenCompose(now ->
        {
            rightsOf(caller, now.users()).checkAdmin();
            final Users next = change.apply(now.users());
            if (next == now.users())
            {
                return CompletableFuture.completedFuture(next);
            }
            return checkMembers(now).thenCompose(may -> store.replaceUsers(next.toBytes())).thenCompose(isDone ->
                !isDone ? change(caller, change) : next.isEnabled && !now.users().isEnabled ?
                    CompletableFuture.supplyAsync(() -> next,
                        CompletableFuture.delayedExecutor(TRUST_MS, TimeUnit.MILLISECONDS)) :
                    CompletableFuture.completedFuture(next));
        });
    }

    /**
     * Issues a token, and first stores the key by which other gateways verify it. If this gateway cannot write, the
     * token is valid only here.
     */
    CompletableFuture<String> signIn(final Users users, final User user)
    {
        final String token = tokens.issue(users, user);
        return publishKey(users).completeOnTimeout(null, PUBLISH_SECONDS, TimeUnit.SECONDS)
            .handle((done, ex) -> token);
    }

    private CompletableFuture<Void> publishKey(final Users users)
    {
        final Users next = users.withIssuer(tokens.publicKey());
        return next == users ? CompletableFuture.completedFuture(null) : store.replaceUsers(next.toBytes())
            .thenCompose(isDone -> users()).thenCompose(now -> now.isEnabled ? publishKey(now) :
                CompletableFuture.completedFuture(null));
    }

    /** The first user must not come before all members can keep it. */
    private CompletableFuture<Void> checkMembers(final Known now)
    {
        return now.users().toBytes().length > 0 ? CompletableFuture.completedFuture(null) :
            cluster.isUpToDate().thenAccept(isSo ->
            {
                if (!isSo)
                {
                    throw Status.UNAVAILABLE.withDescription("synod: to add the first user or role, all " +
                        "members must be reachable and run release 0.0.3 or later").asRuntimeException();
                }
            });
    }

    /** Keys end with their lease, so a client that ends, renews or adds to it must be allowed to write all of them. */
    CompletableFuture<Void> checkLeases(final Rights rights, final Collection<Long> leases)
    {
        rights.checkKnown();
        return rights.isRoot ? CompletableFuture.completedFuture(null) : checkKeys(leases, rights::checkWrite);
    }

    /** A client that lists leases must be allowed to read all their keys. */
    CompletableFuture<Void> checkListed(final Rights rights, final List<Long> leases)
    {
        CompletableFuture<Void> checked = CompletableFuture.completedFuture(null);
        for (int from = 0; !rights.isRoot && from < leases.size(); from += LEASES_AT_ONCE)
        {
            final List<Long> some = leases.subList(from, Math.min(leases.size(), from + LEASES_AT_ONCE));
            checked = checked.thenCompose(before -> checkKeys(some, rights::checkRead));
        }
        return checked;
    }

    private CompletableFuture<Void> checkKeys(
        final Collection<Long> leases, final BiConsumer<ByteString, ByteString> check)
    {
        return CompletableFuture.allOf(leases.stream().filter(lease -> lease != 0)
            .map(lease -> keysOf(lease).thenAccept(keys ->
                keys.forEach(key -> check.accept(ByteString.copyFrom(key), ByteString.EMPTY))))
            .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<List<byte[]>> keysOf(final long lease)
    {
        return store.leaseTable().status(lease).handle((status, ex) ->
        {
            if (ex != null && EtcdError.refusalOf(ex) != Refusal.NO_LEASE)
            {
                throw new CompletionException(ex);
            }
            return ex == null ? status.keys() : List.of();
        });
    }
}

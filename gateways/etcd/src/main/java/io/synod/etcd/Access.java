// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
import io.synod.store.LeaseStatus;
import io.synod.store.Store;

/**
 * Authenticates the callers of the etcd gateway and looks up their permissions. While authentication is enabled, each
 * call waits for a fresh read of the users from the store, so a revoked permission never applies to a later call. Calls
 * that wait at the same time share one read.
 */
final class Access implements ServerInterceptor
{
    /** A client's claimed identity and its address. All clients of the JSON API appear with the same address. */
    record Caller(String token, SSLSession session, String address)
    {
    }

    /**
     * How long a gateway may cache the fact that authentication is disabled. A call that enables authentication delays
     * its response by the same time, so that every gateway's cache has expired by then.
     */
    private static final long CACHE_MS = 1_000;
    private static final long CACHE_NS = TimeUnit.MILLISECONDS.toNanos(CACHE_MS);

    /** How long a sign-in waits for the gateway's public key to be stored. */
    private static final long PUBLISH_SECONDS = 5;
    private static final int LEASES_AT_ONCE = 32;

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Caller> CALLER = Context.keyWithDefault("caller", new Caller(null, null, ""));

    /** The result of a query for the users, and the time at which the query was sent. */
    private record CachedUsers(Users users, long sentNs)
    {
        boolean isDisabledWithin(final long maxAgeNs)
        {
            return !users.isEnabled && System.nanoTime() - sentNs < maxAgeNs;
        }
    }

    private final Store store;
    private final LeaderWatch leader;
    private final boolean usesCertificates;
    private final boolean needsLogin;
    private final Tokens tokens = new Tokens();
    private volatile CachedUsers cached = new CachedUsers(Users.NONE, System.nanoTime() - CACHE_NS);
    private CompletableFuture<CachedUsers> currentQuery = CompletableFuture.completedFuture(cached);
    /** The next query, for calls that arrived after {@code currentQuery} was sent; null if there are none. */
    private CompletableFuture<CachedUsers> nextQuery;

    /**
     * If {@code usesCertificates} is set, the common name in a client's certificate is its user name. If {@code
     * needsLogin} is set, nobody is served while authentication is disabled.
     */
    Access(
        final Store store,
        final LeaderWatch leader,
        final boolean usesCertificates,
        final boolean needsLogin)
    {
        this.needsLogin = needsLogin;
        this.leader = leader;
        this.store = store;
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

    /** Returns the caller of the gRPC call that is starting on this thread. */
    static Caller caller()
    {
        return CALLER.get();
    }

    /** Looks up the permissions of the caller of the gRPC call that is starting on this thread. */
    CompletableFuture<Rights> rights()
    {
        return rights(caller());
    }

    CompletableFuture<Rights> rights(final Caller caller)
    {
        return current().thenApply(now -> rightsOf(caller, now.users()));
    }

    /** Fails unless the caller of the gRPC call that is starting on this thread has the root role. */
    CompletableFuture<Void> requireAdmin()
    {
        return rights().thenAccept(Rights::checkAdmin);
    }

    /** Like {@link #rights}, for calls that work without a leader: falls back to the nearest member's state. */
    CompletableFuture<Rights> rightsNearby(final Caller caller)
    {
        return leader.newestOr(() -> current().thenApply(CachedUsers::users), this::nearest)
            .thenApply(users -> rightsOf(caller, users));
    }

    /** Like {@link #rights}, for calls that read only from the nearest member. */
    CompletableFuture<Rights> nearestRights()
    {
        final Caller caller = caller();
        // If the token is rejected, ask the leader: a lagging member may not yet have the public key of the gateway
        // that has just issued the token.
        return nearest().thenApply(users -> rightsOf(caller, users)).exceptionallyCompose(ex ->
            Status.fromThrowable(ex).getCode() == Status.Code.UNAUTHENTICATED ? rightsNearby(caller) :
                CompletableFuture.failedFuture(ex));
    }

    /**
     * Runs a query that any authenticated client may make, even without a leader. The query and the authentication
     * check may each time out waiting for the leader, so they run concurrently.
     */
    <T> CompletableFuture<T> ifAuthenticated(final Supplier<CompletableFuture<T>> query)
    {
        final CompletableFuture<Void> checked = rightsNearby(caller()).thenAccept(Rights::checkAuthenticated);
        final CompletableFuture<T> answer = query.get();
        return checked.thenCompose(passed -> answer);
    }

    /** Rejects an administrative call as unsupported. Callers without the root role get etcd's usual error. */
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
        final CachedUsers now = cached;
        return !needsLogin && now.isDisabledWithin(CACHE_NS) ? CompletableFuture.completedFuture(now.users()) :
            // Keep the cached users if they are newer, because the nearest member may lag.
            read(now, Consistency.LOCAL).thenApply(found -> found.users().orNewer(cached.users()));
    }

    /** Reads the users with a linearizable query, bypassing the cache. */
    CompletableFuture<Users> users()
    {
        return query().thenApply(CachedUsers::users);
    }

    Rights rightsOf(final Caller caller, final Users users)
    {
        if (needsLogin && !users.isEnabled)
        {
            throw Status.UNAUTHENTICATED.withDescription("synod: this gateway serves only authenticated clients, but " +
                "etcd authentication is disabled: restart it with etcd.rootPassword").asRuntimeException();
        }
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

    /** Reads the users, or returns the cached state if authentication was recently found to be disabled. */
    private CompletableFuture<CachedUsers> current()
    {
        final CachedUsers now = cached;
        if (needsLogin || !now.isDisabledWithin(CACHE_NS))
        {
            return query();
        }
        if (!now.isDisabledWithin(CACHE_NS / 2))
        {
            // Refresh early, so that calls under steady load never wait.
            query().exceptionally(ex -> null);
        }
        return CompletableFuture.completedFuture(now);
    }

    private synchronized CompletableFuture<CachedUsers> query()
    {
        if (nextQuery != null)
        {
            return nextQuery;
        }
        if (currentQuery.isDone())
        {
            currentQuery = read(cached, Consistency.LINEARIZABLE).thenApply(now -> cached = now);
            return currentQuery;
        }
        // Queue a new query. The one in flight began before this call, so its result may be stale.
        final CompletableFuture<CachedUsers> next = new CompletableFuture<>();
        nextQuery = next;
        currentQuery.whenComplete((before, ex) -> startNextQuery(next)).exceptionally(ex -> null);
        return next;
    }

    private void startNextQuery(final CompletableFuture<CachedUsers> next)
    {
        final CompletableFuture<CachedUsers> begun;
        synchronized (this)
        {
            nextQuery = null;
            begun = query();
        }
        begun.handle((now, ex) -> ex == null ? next.complete(now) : next.completeExceptionally(ex))
            .exceptionally(ex -> null);
    }

    private CompletableFuture<CachedUsers> read(final CachedUsers before, final Consistency consistency)
    {
        final long sentNs = System.nanoTime();
        final byte[] old = before.users().toBytes();
        return store.users(old, consistency)
            .thenApply(bytes -> new CachedUsers(bytes == old ? before.users() : Users.of(bytes), sentNs));
    }

    /** Changes the users if the caller is an administrator. Retries if a concurrent change came first. */
    CompletableFuture<Users> change(final Caller caller, final UnaryOperator<Users> change)
    {
        return query().thenCompose(now ->
        {
            rightsOf(caller, now.users()).checkAdmin();
            final Users next = change.apply(now.users());
            if (needsLogin && !next.isEnabled)
            {
                throw Status.FAILED_PRECONDITION.withDescription("synod: this gateway serves only authenticated " +
                    "clients: to disable authentication, first set etcd.open on all gateways").asRuntimeException();
            }
            if (next == now.users())
            {
                return CompletableFuture.completedFuture(next);
            }
            return store.replaceUsers(next.toBytes()).thenCompose(isDone ->
                !isDone ? change(caller, change) : next.isEnabled && !now.users().isEnabled ?
                    CompletableFuture.supplyAsync(() -> next,
                        CompletableFuture.delayedExecutor(CACHE_MS, TimeUnit.MILLISECONDS)) :
                    CompletableFuture.completedFuture(next));
        });
    }

    /** Enables authentication with a new user root, unless it is enabled. No client can call this. */
    CompletableFuture<Users> enableWithRoot(final Supplier<CompletableFuture<ByteString>> hash)
    {
        return users().thenCompose(now -> now.isEnabled ? CompletableFuture.completedFuture(now) : hash.get()
            .thenCompose(hashed -> store.replaceUsers(now.enableWithRoot(hashed).toBytes()))
            .thenCompose(isDone -> enableWithRoot(hash)));
    }

    /**
     * Issues a token. First stores this gateway's public key, which other gateways need to verify the token. If the key
     * cannot be stored, the token is valid only at this gateway.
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

    /**
     * Requires write permission on all keys of these leases. Keys expire with their lease, so a client needs that
     * permission to revoke or renew a lease, or to attach a key to it.
     */
    CompletableFuture<Void> checkLeases(final Rights rights, final Collection<Long> leases)
    {
        rights.checkAuthenticated();
        return rights.isRoot ? CompletableFuture.completedFuture(null) : checkKeys(leases, rights::checkWrite);
    }

    /** Requires read permission on all keys of these leases. A client needs it to list the leases. */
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
            .map(lease -> EtcdError.emptyIfNoLease(store.leaseTable().status(lease)))
            .map(lookup -> lookup.thenAccept(found -> found.map(LeaseStatus::keys).orElse(List.of())
                .forEach(key -> check.accept(ByteString.copyFrom(key), ByteString.EMPTY))))
            .toArray(CompletableFuture<?>[]::new));
    }
}

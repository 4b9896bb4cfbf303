// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;

import io.synod.store.LeaseStatus;
import io.synod.store.LeaseTable;

/** etcd's Lease service. Clients renew their leases; the gateway does not. */
final class LeaseService extends LeaseGrpc.LeaseImplBase
{
    /** Shorter TTLs are raised to this many seconds, as in etcd with its default timeouts. */
    private static final long MIN_TTL = 2;
    private static final long MAX_TTL = 9_000_000_000L;

    private final LeaseTable leases;
    private final Access access;
    private final Headers headers;

    LeaseService(final LeaseTable leases, final Access access, final Headers headers)
    {
        this.access = access;
        this.leases = leases;
        this.headers = headers;
    }

    /** Returns the service definition, including LeaseLeases, which the generated classes lack. */
    ServerServiceDefinition definition()
    {
        return MissingCalls.addTo(this, MissingCalls.LEASES, this::leases);
    }

    private void leases(final DynamicMessage request, final StreamObserver<DynamicMessage> observer)
    {
        Answers.send(observer, () -> access.rights().thenCompose(rights ->
        {
            rights.checkAuthenticated();
            return leases.numbers().thenCompose(ids -> access.checkListed(rights, ids).thenApply(checked -> ids));
        }).thenApply(numbers -> MissingCalls.leases(headers.now(), numbers)));
    }

    @Override
    public void leaseGrant(final LeaseGrantRequest request, final StreamObserver<LeaseGrantResponse> observer)
    {
        Answers.send(observer, () -> access.rights().thenCompose(rights ->
        {
            rights.checkAuthenticated();
            EtcdError.LEASE_TTL_TOO_LARGE.throwIf(request.getTTL() > MAX_TTL);
            final long ttl = Math.max(MIN_TTL, request.getTTL());
            return leases.grant(request.getID(), Duration.ofSeconds(ttl)).thenApply(
                id -> LeaseGrantResponse.newBuilder().setHeader(headers.now()).setID(id).setTTL(ttl).build());
        }));
    }

    @Override
    public void leaseRevoke(final LeaseRevokeRequest request, final StreamObserver<LeaseRevokeResponse> observer)
    {
        Answers.send(observer, () -> access.rights()
            .thenCompose(rights -> access.checkLeases(rights, List.of(request.getID())))
            .thenCompose(checked -> leases.end(request.getID()))
            .thenApply(ended -> LeaseRevokeResponse.newBuilder().setHeader(headers.now()).build()));
    }

    @Override
    public void leaseTimeToLive(
        final LeaseTimeToLiveRequest request, final StreamObserver<LeaseTimeToLiveResponse> observer)
    {
        Answers.send(observer, () -> access.rights().thenCompose(rights ->
        {
            rights.checkAuthenticated();
            return EtcdError.emptyIfNoLease(leases.status(request.getID())).thenApply(found -> found
                .map(lease -> timeToLive(lease, request.getKeys(), rights))
                .orElseGet(() -> LeaseTimeToLiveResponse.newBuilder().setTTL(-1))
                .setHeader(headers.now()).setID(request.getID()).build());
        }));
    }

    private static LeaseTimeToLiveResponse.Builder timeToLive(
        final LeaseStatus lease, final boolean wantsKeys, final Rights rights)
    {
        final List<ByteString> keys =
            wantsKeys ? lease.keys().stream().map(UnsafeByteOperations::unsafeWrap).toList() : List.of();
        keys.forEach(key -> rights.checkRead(key, ByteString.EMPTY));
        return LeaseTimeToLiveResponse.newBuilder().addAllKeys(keys)
            .setTTL(lease.left().toSeconds()).setGrantedTTL(lease.ttl().toSeconds());
    }

    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(final StreamObserver<LeaseKeepAliveResponse> observer)
    {
        return new KeepAlives(new SharedObserver<>(observer, () ->
        {
            // Renewals in flight complete even if the call is cancelled.
        }));
    }

    /** One keep-alive stream, which may renew any leases. Responses are sent in request order. */
    private final class KeepAlives implements StreamObserver<LeaseKeepAliveRequest>
    {
        private final SharedObserver<LeaseKeepAliveResponse> answers;
        private final Access.Caller caller = Access.caller();
        private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

        private KeepAlives(final SharedObserver<LeaseKeepAliveResponse> answers)
        {
            this.answers = answers;
        }

        @Override
        public void onNext(final LeaseKeepAliveRequest request)
        {
            // Take the header first, so that a lease is never reported alive at a revision after its expiry.
            final ResponseHeader header = headers.now();
            final CompletableFuture<Duration> renewed = access.rights(caller)
                .thenCompose(rights -> access.checkLeases(rights, List.of(request.getID())))
                .thenCompose(checked -> leases.renew(request.getID()));
            last = Answers.inTime(renewed).thenCombine(last, (ttl, before) ->
            {
                answers.send(LeaseKeepAliveResponse.newBuilder().setHeader(header).setID(request.getID())
                    .setTTL(ttl.toSeconds()).build());
                return null;
            });
            last.exceptionally(ex ->
            {
                answers.fail(EtcdError.of(ex));
                return null;
            });
        }

        @Override
        public void onError(final Throwable ex)
        {
            answers.end();
        }

        @Override
        public void onCompleted()
        {
            last.whenComplete((done, ex) -> answers.end()).exceptionally(ex -> null);
        }
    }
}

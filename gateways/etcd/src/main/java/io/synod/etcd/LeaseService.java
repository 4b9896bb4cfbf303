// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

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
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;

import io.synod.store.LeaseStatus;
import io.synod.store.LeaseTable;
import io.synod.store.Refusal;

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
        final ServerServiceDefinition.Builder all = ServerServiceDefinition.builder(LeaseGrpc.SERVICE_NAME);
        bindService().getMethods().forEach(all::addMethod);
        return all.addMethod(MissingCalls.leases(), ServerCalls.asyncUnaryCall(this::leases)).build();
    }

    private void leases(final DynamicMessage request, final StreamObserver<DynamicMessage> observer)
    {
        Answers.send(observer, () -> access.rights().thenCompose(rights ->
        {
            rights.checkKnown();
            return leases.numbers().thenCompose(ids -> access.checkListed(rights, ids).thenApply(may -> ids));
        }).thenApply(numbers -> MissingCalls.leases(headers.now(), numbers)));
    }

    @Override
    public void leaseGrant(final LeaseGrantRequest request, final StreamObserver<LeaseGrantResponse> observer)
    {
        Answers.send(observer, () -> access.rights().thenCompose(rights ->
        {
            rights.checkKnown();
            if (request.getTTL() > MAX_TTL)
            {
                throw EtcdError.LEASE_TTL_TOO_LARGE.exception();
            }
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
            .thenCompose(may -> leases.end(request.getID()))
            .thenApply(ended -> LeaseRevokeResponse.newBuilder().setHeader(headers.now()).build()));
    }

    @Override
    public void leaseTimeToLive(
        final LeaseTimeToLiveRequest request, final StreamObserver<LeaseTimeToLiveResponse> observer)
    {
        Answers.send(observer, () -> access.rights().thenCompose(rights ->
        {
            rights.checkKnown();
            return leases.status(request.getID()).thenApply(lease -> checked(lease, request, rights));
        }).handle((lease, ex) ->
        {
            final LeaseTimeToLiveResponse.Builder answer =
                LeaseTimeToLiveResponse.newBuilder().setHeader(headers.now()).setID(request.getID());
            if (ex == null)
            {
                return tell(lease, request, answer).build();
            }
            if (EtcdError.refusalOf(ex) == Refusal.NO_LEASE)
            {
                return answer.setTTL(-1).build();
            }
            throw new CompletionException(ex);
        }));
    }

    private static LeaseTimeToLiveResponse.Builder tell(
        final LeaseStatus lease, final LeaseTimeToLiveRequest request, final LeaseTimeToLiveResponse.Builder answer)
    {
        if (request.getKeys())
        {
            lease.keys().forEach(key -> answer.addKeys(UnsafeByteOperations.unsafeWrap(key)));
        }
        return answer.setTTL(lease.left().toSeconds()).setGrantedTTL(lease.ttl().toSeconds());
    }

    private static LeaseStatus checked(
        final LeaseStatus lease, final LeaseTimeToLiveRequest request, final Rights rights)
    {
        if (request.getKeys())
        {
            lease.keys().forEach(key -> rights.checkRead(UnsafeByteOperations.unsafeWrap(key), ByteString.EMPTY));
        }
        return lease;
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
                .thenCompose(may -> leases.renew(request.getID()));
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

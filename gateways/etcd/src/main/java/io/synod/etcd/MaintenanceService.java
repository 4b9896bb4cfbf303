// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DefragmentResponse;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.HashRequest;
import io.etcd.jetcd.api.HashResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.MoveLeaderResponse;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import io.synod.OrderedLog;
import io.synod.store.Store;
import io.synod.store.StoreCapacity;
import io.synod.store.StoreStatus;
import io.synod.transport.client.MemberStatus;

/** etcd's Maintenance service: status, hashes, alarms, snapshots and leadership transfer. */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase
{
    /** The etcd version that the gateway reports. Clients use it to decide which features to request. */
    static final String VERSION = "3.4.31";
    /** The smallest size reported. etcd's database file is never empty, so clients treat a size of 0 as missing. */
    private static final long MIN_SIZE = 4 << 10;

    private final OrderedLog log;
    private final Store store;
    private final LeaderWatch leader;
    private final ClusterView cluster;
    private final Access access;
    private final Headers headers;

    /**
     * A snapshot watches the store's whole history. It opens a separate {@code Store} on {@code log} for that, because
     * the clients' watches on {@code store} would have to wait for it.
     */
    MaintenanceService(
        final OrderedLog log,
        final Store store,
        final LeaderWatch leader,
        final ClusterView cluster,
        final Access access,
        final Headers headers)
    {
        this.access = access;
        this.log = log;
        this.store = store;
        this.leader = leader;
        this.cluster = cluster;
        this.headers = headers;
    }

    /** Returns the service definition, including Downgrade, which the generated classes lack. */
    ServerServiceDefinition definition()
    {
        return MissingCalls.addTo(this, MissingCalls.DOWNGRADE, (request, observer) ->
            access.refuseAsUnsupported(observer, "a Synod cluster has no etcd version to downgrade to"));
    }

    @Override
    public void status(final StatusRequest request, final StreamObserver<StatusResponse> observer)
    {
        Answers.send(observer, () ->
            access.ifAuthenticated(() -> leader.capacity().thenCombine(cluster.status(), this::answer)));
    }

    private StatusResponse answer(final StoreCapacity capacity, final Optional<MemberStatus> leader)
    {
        final StoreStatus status = capacity.status();
        final long slot = leader.map(member -> member.decidedThrough).orElse(0L);
        final StatusResponse.Builder answer = StatusResponse.newBuilder()
            .setHeader(headers.at(status.revision())).setVersion(VERSION)
            .setDbSize(sizeOf(capacity)).setDbSizeInUse(Math.max(MIN_SIZE, status.bytes()))
            .setLeader(cluster.leaderId()).setRaftIndex(slot).setRaftAppliedIndex(slot).setRaftTerm(cluster.term());
        if (!cluster.hasLeader())
        {
            answer.addErrors(EtcdError.NO_LEADER.exception().getStatus().getDescription());
        }
        return answer.addAllErrors(alarms(capacity).stream()
            .map(alarm -> "memberID:" + alarm.getMemberID() + " alarm:" + alarm.getAlarm() + " ").toList())
            .build();
    }

    /** Returns the size including history, which is what the quota applies to. */
    static long sizeOf(final StoreCapacity capacity)
    {
        return Math.max(MIN_SIZE, Math.max(capacity.status().bytes(), capacity.heapBytes()));
    }

    private static int hashOf(final StoreStatus status)
    {
        return (int)(status.digest() ^ status.digest() >>> Integer.SIZE);
    }

    @Override
    public void hash(final HashRequest request, final StreamObserver<HashResponse> observer)
    {
        Answers.send(observer, () -> checkAdmin().thenCompose(checked -> leader.status()).thenApply(status ->
            HashResponse.newBuilder().setHeader(headers.at(status.revision())).setHash(hashOf(status)).build()));
    }

    @Override
    public void hashKV(final HashKVRequest request, final StreamObserver<HashKVResponse> observer)
    {
        Answers.send(observer, () -> checkAdmin().thenCompose(checked -> leader.status()).thenApply(status ->
        {
            EtcdError.FUTURE_REVISION.throwIf(request.getRevision() > status.revision());
            if (request.getRevision() > 0 && request.getRevision() < status.revision())
            {
                throw Status.UNIMPLEMENTED.withDescription("synod: only the newest revision has a hash, which is " +
                    status.revision()).asRuntimeException();
            }
            return HashKVResponse.newBuilder().setHeader(headers.at(status.revision())).setHash(hashOf(status))
                .setCompactRevision(status.oldestRevision()).build();
        }));
    }

    @Override
    public void snapshot(final SnapshotRequest request, final StreamObserver<SnapshotResponse> observer)
    {
        new SnapshotCall(log, cluster, access, checkAdmin(), (ServerCallStreamObserver<SnapshotResponse>)observer)
            .start();
    }

    private CompletableFuture<Void> checkAdmin()
    {
        return access.rightsNearby(Access.caller()).thenAccept(Rights::checkAdmin);
    }

    @Override
    public void moveLeader(final MoveLeaderRequest request, final StreamObserver<MoveLeaderResponse> observer)
    {
        Answers.send(observer, () -> checkAdmin().thenCompose(checked -> cluster.moveLeader(request.getTargetID()))
            .thenApply(done -> MoveLeaderResponse.newBuilder().setHeader(headers.now()).build()));
    }

    /** The only alarm is NOSPACE, for a full heap. It clears automatically; a request to disarm it has no effect. */
    @Override
    public void alarm(final AlarmRequest request, final StreamObserver<AlarmResponse> observer)
    {
        if (request.getAction() == AlarmRequest.AlarmAction.ACTIVATE)
        {
            access.refuseAsUnsupported(observer, "an alarm cannot be set. The only alarm is NOSPACE, which is " +
                "raised automatically while the members have no heap for more keys");
            return;
        }
        final boolean isRead = request.getAction() == AlarmRequest.AlarmAction.GET;
        final boolean wantsNoSpace = request.getAlarm() == AlarmType.NONE || request.getAlarm() == AlarmType.NOSPACE;
        Answers.send(observer, () -> access.rights()
            .thenAccept(isRead ? Rights::checkAuthenticated : Rights::checkAdmin)
            .thenCompose(checked -> store.capacity()).thenApply(capacity -> AlarmResponse.newBuilder()
                .addAllAlarms(wantsNoSpace ? alarms(capacity) : List.of()).build()));
    }

    private List<AlarmMember> alarms(final StoreCapacity capacity)
    {
        return capacity.isFull() ? List.of(
            AlarmMember.newBuilder().setMemberID(cluster.leaderId()).setAlarm(AlarmType.NOSPACE).build()) : List.of();
    }

    /** Does nothing, because keys are in memory and files are reused. */
    @Override
    public void defragment(final DefragmentRequest request, final StreamObserver<DefragmentResponse> observer)
    {
        Answers.send(observer, () -> checkAdmin().thenApply(checked -> DefragmentResponse.getDefaultInstance()));
    }
}

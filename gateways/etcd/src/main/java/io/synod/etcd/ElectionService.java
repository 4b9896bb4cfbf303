// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.concurrent.CompletableFuture;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.ProclaimResponse;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.ResignResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import org.agrona.CloseHelper;

import io.synod.store.KeyValue;
import io.synod.store.Watch;

/** etcd's Election service. The first candidate in the {@link LockQueue} is the leader. */
final class ElectionService extends ElectionGrpc.ElectionImplBase
{
    private final LockQueue queue;
    private final Headers headers;

    ElectionService(final LockQueue queue, final Headers headers)
    {
        this.queue = queue;
        this.headers = headers;
    }

    private static StatusRuntimeException refusal(final String text)
    {
        return Status.UNKNOWN.withDescription(text).asRuntimeException();
    }

    @Override
    public void campaign(final CampaignRequest request, final StreamObserver<CampaignResponse> observer)
    {
        queue.acquire(request.getName(), request.getLease(), request.getValue(), observer, (waiter, revision) ->
        {
            queue.onAnswer(waiter);
            final LeaderKey.Builder leader = LeaderKey.newBuilder()
                .setName(waiter.name()).setKey(waiter.key()).setRev(waiter.created()).setLease(waiter.lease());
            return CompletableFuture.completedFuture(
                CampaignResponse.newBuilder().setHeader(headers.at(waiter.revision())).setLeader(leader).build());
        });
    }

    @Override
    public void proclaim(final ProclaimRequest request, final StreamObserver<ProclaimResponse> observer)
    {
        Answers.send(observer, () ->
        {
            final LeaderKey leader = checked(request.hasLeader(), request.getLeader());
            return queue.set(leader.getKey(), leader.getRev(), leader.getLease(), request.getValue())
                .thenApply(result ->
                {
                    if (!result.succeeded())
                    {
                        throw refusal("election: not leader");
                    }
                    return ProclaimResponse.newBuilder().setHeader(headers.at(result.revision())).build();
                });
        });
    }

    private static LeaderKey checked(final boolean isGiven, final LeaderKey leader)
    {
        if (!isGiven)
        {
            throw refusal("\"leader\" field must be provided");
        }
        return leader;
    }

    @Override
    public void resign(final ResignRequest request, final StreamObserver<ResignResponse> observer)
    {
        Answers.send(observer, () ->
        {
            final LeaderKey leader = checked(request.hasLeader(), request.getLeader());
            return queue.leave(leader.getKey(), leader.getRev())
                .thenApply(result -> ResignResponse.newBuilder().setHeader(headers.at(result.revision())).build());
        });
    }

    @Override
    public void leader(final LeaderRequest request, final StreamObserver<LeaderResponse> observer)
    {
        Answers.send(observer, () -> queue.checkedFirst(request.getName()).thenApply(first -> answer(first.revision(),
            first.key().orElseThrow(() -> refusal("election: no leader")))));
    }

    private LeaderResponse answer(final long revision, final KeyValue leader)
    {
        return LeaderResponse.newBuilder().setHeader(headers.at(revision)).setKv(Ranges.message(leader)).build();
    }

    @Override
    public void observe(final LeaderRequest request, final StreamObserver<LeaderResponse> observer)
    {
        new Observation(request.getName(), observer).report(queue.checkedFirst(request.getName()));
    }

    /** Streams each new leader, and each new value of the current one. Rapid changes may be skipped. */
    private final class Observation
    {
        private final ByteString name;
        private final SharedObserver<LeaderResponse> answers;
        private long reportedRevision;
        private Watch watch;

        private Observation(final ByteString name, final StreamObserver<LeaderResponse> observer)
        {
            this.name = name;
            answers = new SharedObserver<>(observer, this::end);
        }

        private void report(final CompletableFuture<LockQueue.First> found)
        {
            found.whenComplete((first, ex) ->
            {
                if (ex == null)
                {
                    send(first);
                }
                else
                {
                    answers.fail(EtcdError.of(ex));
                }
            }).exceptionally(ex -> null);
        }

        private synchronized void send(final LockQueue.First first)
        {
            first.key().filter(leader -> leader.revision() != reportedRevision).ifPresent(leader ->
            {
                reportedRevision = leader.revision();
                answers.send(answer(first.revision(), leader));
            });
            if ((watch == null || watch.end().isDone()) && answers.isOpen())
            {
                watch = queue.watch(name, first.revision(), () -> report(queue.first(name)));
            }
        }

        private synchronized void end()
        {
            CloseHelper.close(watch);
        }
    }
}

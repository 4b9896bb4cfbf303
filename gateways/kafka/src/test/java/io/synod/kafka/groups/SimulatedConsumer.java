// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.protocol.Request;
import io.synod.simulation.LogsHost;

/**
 * A client of the classic protocol. It joins, syncs, fetches the offsets, and then commits and sends heartbeats. It
 * also leaves, stalls beyond its session, keeps committing in a generation that has ended, and asks wrong gateways.
 * As the leader it assigns the partitions at random.
 */
final class SimulatedConsumer
{
    private static final int SESSION_MS = 600;
    private static final int TIMEOUT_MS = 2500;

    private final LogsHost host;
    private final Random random;
    private final GroupLedger ledger;
    private final SimulatedGateway.Directory directory;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    /** Null unless the consumer is static. */
    private final String instanceId;
    private final int joinVersion;

    private Supplier<CompletableFuture<?>> next = this::join;
    /** 0 while the coordinator is unknown. */
    private int gateway;
    private String memberId = "";
    private JoinGroupResponseData joined;
    private List<Integer> partitions = List.of();

    private SimulatedConsumer(final LogsHost host)
    {
        this.host = host;
        random = host.random();
        ledger = host.shared(GroupLedger.class, GroupLedger::new);
        directory = SimulatedGateway.Directory.of(host);
        instanceId = host.number() % 2 == 0 ? "instance" + host.number() : null;
        joinVersion = (instanceId == null ? 3 : 8) + random.nextInt(2);
    }

    static CompletableFuture<Void> start(final LogsHost host)
    {
        final SimulatedConsumer consumer = new SimulatedConsumer(host);
        consumer.step();
        return consumer.end;
    }

    private void step()
    {
        if (ledger.isDone())
        {
            end.complete(null);
            return;
        }
        final int pauseMs = random.nextInt(isRare(60) ? 3 * SESSION_MS : 30);
        final Future<?> unused = host.after(Duration.ofMillis(pauseMs)).thenCompose(due -> next.get())
            .whenComplete((done, ex) ->
            {
                final Throwable cause = ex == null ? null : ex.getCause();
                if (cause instanceof ApiException error)
                {
                    onError(Errors.forException(error));
                }
                else if (ex != null)
                {
                    end.completeExceptionally(cause);
                }
                step();
            });
    }

    private boolean isRare(final int oneIn)
    {
        return !directory.isCalm(host) && random.nextInt(oneIn) == 0;
    }

    private void onError(final Errors error)
    {
        host.tell(error.name());
        switch (error)
        {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, NETWORK_EXCEPTION -> gateway = 0;
            case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID ->
            {
                if (partitions.isEmpty() || !isRare(2))
                {
                    memberId = error == Errors.UNKNOWN_MEMBER_ID || error == Errors.FENCED_INSTANCE_ID ? "" : memberId;
                    next = this::join;
                }
            }
            default -> end.completeExceptionally(new AssertionError("a consumer has got the error " + error));
        }
    }

    private static void check(final short code)
    {
        Errors.forCode(code).maybeThrow();
    }

    /** Requests and responses are delayed, and a request to a dead gateway times out. */
    private <T> CompletableFuture<T> call(final Function<ActiveCoordinator, CompletableFuture<T>> handler)
    {
        gateway = isRare(30) ? 1 + random.nextInt(GroupSeeds.GATEWAYS) :
            gateway == 0 ? directory.chosen(host) : gateway;
        final SimulatedGateway target = directory.gateways.get(gateway);
        final CompletableFuture<T> response = new CompletableFuture<>();
        Future<?> unused = host.after(Duration.ofMillis(target == null ? 10 : TIMEOUT_MS))
            .thenRun(() -> response.completeExceptionally(Errors.NETWORK_EXCEPTION.exception()));
        if (target != null)
        {
            unused = target.host.after(delay()).thenCompose(arrived -> target.coordinator.serve(handler))
                .whenComplete((value, ex) -> deliver(response, value, ex));
        }
        return response;
    }

    private <T> void deliver(final CompletableFuture<T> response, final T value, final Throwable failure)
    {
        final Future<?> unused = host.after(delay())
            .thenApply(arrived -> failure == null ? response.complete(value) : response.completeExceptionally(failure));
    }

    private Duration delay()
    {
        return Duration.ofMillis(random.nextInt(isRare(50) ? 1000 : 3));
    }

    private static <T extends ApiMessage> Request<T> request(final T data, final int version)
    {
        return Messages.request(data, version, Access.ALL);
    }

    private static String nameOf(final String id, final String instance)
    {
        return instance == null ? id : instance;
    }

    private CompletableFuture<?> join()
    {
        partitions = List.of();
        final JoinGroupRequestData data = Messages.join(GroupSeeds.GROUP, memberId, GroupSeeds.TOPIC)
            .setGroupInstanceId(instanceId).setSessionTimeoutMs(SESSION_MS).setRebalanceTimeoutMs(SESSION_MS);
        return call(active -> active.members.join(request(data, joinVersion))).thenAccept(response ->
        {
            memberId = response.memberId();
            if (response.errorCode() != Errors.MEMBER_ID_REQUIRED.code())
            {
                check(response.errorCode());
                host.tell(memberId + " has joined generation " + response.generationId());
                joined = response;
                ledger.onJoined(joined.generationId(), nameOf(memberId, instanceId), joined.members().stream()
                    .map(each -> nameOf(each.memberId(), each.groupInstanceId())).collect(Collectors.toSet()));
                next = this::sync;
            }
        });
    }

    private CompletableFuture<?> sync()
    {
        final Map<String, byte[]> assignments = joined.members().isEmpty() || joined.skipAssignment() ? Map.of() :
            IntStream.range(0, GroupSeeds.PARTITIONS).boxed().collect(Collectors.groupingBy(
            partition -> joined.members().get(random.nextInt(joined.members().size())).memberId(), TreeMap::new,
            Collectors.collectingAndThen(Collectors.toList(), own -> Messages.assignment(GroupSeeds.TOPIC, own))));
        final SyncGroupRequestData data =
            Messages.sync(GroupSeeds.GROUP, joined, assignments).setGroupInstanceId(instanceId);
        next = this::join;
        return call(active -> active.members.sync(request(data, 5))).thenAccept(response ->
        {
            check(response.errorCode());
            partitions = ConsumerPayloads.partitionsOf(response.assignment()).getOrDefault(GroupSeeds.TOPIC, List.of());
            ledger.onAssigned(joined.generationId(), nameOf(memberId, instanceId), partitions);
            next = this::fetch;
        });
    }

    private CompletableFuture<?> fetch()
    {
        final OffsetFetchRequestData data = Messages.fetch(
            GroupSeeds.GROUP, GroupSeeds.TOPIC, IntStream.range(0, GroupSeeds.PARTITIONS).boxed().toList());
        final long begun = ledger.tick();
        return call(active -> active.fetches.fetch(request(data, 7))).thenAccept(response ->
        {
            ledger.onFetched(joined.generationId(), begun, Messages.offsetsOf(response));
            next = this::work;
        });
    }

    private CompletableFuture<?> work()
    {
        if (isRare(80))
        {
            final LeaveGroupRequestData data =
                new LeaveGroupRequestData().setGroupId(GroupSeeds.GROUP).setMemberId(memberId);
            memberId = "";
            next = this::join;
            return call(active -> active.members.leave(request(data, 2)));
        }
        return isRare(4) ? fetch() : partitions.isEmpty() || random.nextInt(3) == 0 ? heartbeat() : commit();
    }

    private CompletableFuture<?> heartbeat()
    {
        final HeartbeatRequestData data = Messages.heartbeat(GroupSeeds.GROUP, joined).setGroupInstanceId(instanceId);
        return call(active -> active.members.heartbeat(request(data, 4))).thenAccept(response ->
        {
            check(response.errorCode());
            if (directory.isCalm(host))
            {
                ledger.onSettled(host.number(), joined.generationId());
            }
        });
    }

    private CompletableFuture<?> commit()
    {
        final GroupLedger.Commit commit =
            ledger.send(partitions.get(random.nextInt(partitions.size())), joined.generationId());
        final OffsetCommitRequestData data = Messages
            .commit(GroupSeeds.GROUP, joined, GroupSeeds.TOPIC, commit.partition, commit.offset)
            .setGroupInstanceId(instanceId);
        return call(active -> active.commits.commit(request(data, 9))).handle((response, ex) ->
        {
            final Errors error = ex == null ? Messages.errorsOf(response).get(0) : KafkaErrors.of(ex);
            // A request that has timed out may still be on its way.
            if (error != Errors.NETWORK_EXCEPTION)
            {
                ledger.onAnswered(commit, error == Errors.NONE);
            }
            return error.code();
        }).thenAccept(SimulatedConsumer::check);
    }
}

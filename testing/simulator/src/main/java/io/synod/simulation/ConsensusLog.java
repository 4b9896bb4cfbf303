// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.CommandHandler;
import io.synod.LogInfo;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.Subscription;
import io.synod.catalog.Catalog;
import io.synod.machine.MachineVersions;
import io.synod.simulator.application.SimAppends;
import io.synod.simulator.catalog.LogsClient;
import io.synod.simulator.catalog.NodeFaults;
import io.synod.simulator.cluster.MachineSource;
import io.synod.simulator.cluster.WholeClient;
import io.synod.support.Causes;
import io.synod.support.SubjectFilter;

/**
 * A named log on the simulated nodes of {@link io.synod.simulator.catalog.WholeNodes}. It runs the production code for
 * consensus, journals, snapshots and sessions.
 */
final class ConsensusLog extends SimulatedLog implements MachineSource
{
    private static final long RETRY_NS = 10 * VirtualWorld.MS;

    private final VirtualWorld world;
    private final ConsensusCatalog catalog;
    /** The processes of the running replicas, by node. */
    private final Map<Integer, VirtualProcess> processes = new HashMap<>();

    ConsensusLog(final ConsensusCatalog catalog, final LogInfo info, final MachineKind kind)
    {
        super(info, kind);
        this.catalog = catalog;
        world = catalog.world;
    }

    @Override
    public ReplicatedStateMachine newMachine(final int memberId)
    {
        final ReplicaContext context = new ReplicaContext(catalog, info, memberId)
        {
            @Override
            public boolean isLeader()
            {
                return process.isAlive() && catalog.nodes.leads(logId(), memberId());
            }
        };
        processes.put(memberId, context.process);
        final ReplicatedStateMachine machine = kind == null ? (command, reply) -> {} : kind.create(context);
        final int activation = new MachineVersions(machine).longestActivation();
        if (activation > world.settings.longest())
        {
            world.fail(new LongCommand(activation));
        }
        return machine;
    }

    @Override
    public void onCrash(final int memberId)
    {
        processOn(memberId).ifPresent(VirtualProcess::kill);
        processes.remove(memberId);
    }

    @Override
    public void onLeader(final int memberId)
    {
        world.tell("replica " + memberId + " leads " + info.name());
    }

    Optional<VirtualProcess> processOn(final int nodeId)
    {
        return Optional.ofNullable(processes.get(nodeId));
    }

    @Override
    Inlet connect(final VirtualProcess process)
    {
        return new Inlet(
            (delayNs, request) -> sendAfter(process, delayNs, request),
            sessionId -> catalog.clientOf(process).log(info.id()).isOwn(sessionId));
    }

    private void sendAfter(final VirtualProcess process, final long delayNs, final VirtualRequest request)
    {
        final int length = request.append == null ? request.bytes.length : SimAppends.lengthOf(request.append);
        if (length > world.settings.longest())
        {
            world.fail(new LongCommand(length));
            return;
        }
        process.after(delayNs, () ->
        {
            final CompletableFuture<byte[]> unused = send(catalog.clientOf(process), request)
                .whenComplete((reply, failure) -> process.after(0, () ->
                {
                    WholeClient.checkExpected(failure);
                    request.respond(reply, failure == null ? null : (RuntimeException)Causes.unwrap(failure));
                }));
        });
    }

    private CompletableFuture<byte[]> send(final LogsClient client, final VirtualRequest request)
    {
        final byte[] bytes = request.bytes;
        if (info.id() == Catalog.ID)
        {
            return request.consistency == null ?
                client.catalog().submit(bytes) : client.catalog().query(bytes, request.consistency);
        }
        if (request.wantsResult)
        {
            return client.call(info.id(), log ->
                request.consistency == null ? log.submitAsync(bytes) : log.queryAsync(bytes, request.consistency));
        }
        return client.call(
            info.id(), log -> request.append == null ? log.appendAsync(bytes) : log.publishAsync(request.append))
            .thenApply(sequence ->
            {
                request.sequence = sequence;
                return new byte[0];
            });
    }

    @Override
    Subscription subscribe(
        final VirtualProcess process, final long fromSequence, final SubjectFilter filter, final CommandHandler handler)
    {
        return catalog.clientOf(process).subscribe(info.id(), fromSequence, filter, handler);
    }

    @Override
    long lastSequence()
    {
        return catalog.nodes.lastSequence(info.id());
    }

    @Override
    void findEnd(final CompletableFuture<Long> end)
    {
        if (catalog.nodes.isDropped(info.id()))
        {
            end.completeExceptionally(dropped());
        }
        else if (catalog.nodes.hasLeader(info.id()))
        {
            end.complete(lastSequence() + 1);
        }
        else
        {
            world.after(RETRY_NS, () -> findEnd(end));
        }
    }

    @Override
    void inject(final LogsFault fault, final long durationNs)
    {
        final List<Integer> replicas =
            catalog.nodes.logs().stream().filter(log -> log.id() == info.id()).findAny().orElseThrow().replicas();
        final int node = world.pick(replicas);
        final NodeFaults faults = catalog.nodes.faults();
        world.onFault(fault.name(), "node " + node + " with a replica of " + info.name());
        switch (fault)
        {
            case REPLICA_CRASH -> faults.crash(node, durationNs);
            case REPLICA_PAUSE -> catalog.pause(node, durationNs);
            case LEADER_CHANGE -> faults.handOver(info.id(), node);
            case QUORUM_LOSS -> stopLeader(durationNs);
            case POWER_FAILURE -> faults.crashAll(durationNs);
            case CATALOG_STALL -> faults.stallCatalog(node, 4 * durationNs);
            case CLOCK_JUMP -> faults.stepClock(node, durationNs << world.random.nextInt(10));
            // Four times the duration is long enough for an election in most cases.
            case NETWORK_PARTITION -> faults.cut(node, 4 * durationNs);
            case SESSION_EXPIRY -> faults.expireSession(info.id());
            case MEMBERSHIP_CHANGE -> faults.changeNodes();
            default -> processOn(node).ifPresent(process -> process.cutOneConnection(durationNs));
        }
    }

    @Override
    void stopLeader(final long durationNs)
    {
        catalog.nodes.faults().stopLog(info.id(), durationNs);
    }
}

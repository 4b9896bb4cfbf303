// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import io.synod.LogInfo;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.simulator.Fault;
import io.synod.simulator.MachineClient;
import io.synod.simulator.MachineCluster;
import io.synod.simulator.MachineSource;

/** A log whose replicas and clients run the production code of consensus, journals, snapshots and sessions. */
final class ConsensusLog extends SimulatedLog implements MachineSource
{
    private static final long BUSY_POLL_NS = VirtualWorld.MS;
    private static final long IDLE_POLL_NS = 50 * VirtualWorld.MS;
    /** For the replicas of other logs, and for the sessions of crashed processes until they expire. */
    private static final int SPARE_CLIENTS = 256;

    private final VirtualWorld world;
    private final VirtualCatalog catalog;
    private final boolean isLossy;
    /** The living replicas, by member id. */
    private final Map<Integer, Context> contexts = new HashMap<>();
    private MachineCluster cluster;
    private boolean isDropped;

    ConsensusLog(
        final VirtualWorld world,
        final VirtualCatalog catalog,
        final LogInfo info,
        final MachineKind kind,
        final boolean mayBeLossy)
    {
        super(info, kind);
        this.world = world;
        this.catalog = catalog;
        isLossy = mayBeLossy && world.random.nextBoolean();
    }

    @Override
    void start()
    {
        final MachineCluster.Sizes sizes = new MachineCluster.Sizes(
            info.replicas().size(), SPARE_CLIENTS + world.settings.programs(), world.settings.longest());
        cluster = new MachineCluster(world.random.nextLong(), sizes, isLossy, world.events, this);
    }

    @Override
    public ReplicatedStateMachine newMachine(final int memberId)
    {
        final Context context = new Context(memberId);
        contexts.put(memberId, context);
        return kind == null ? (command, reply) -> {} : kind.create(context);
    }

    @Override
    public void onCrash(final int memberId)
    {
        final Context context = contexts.remove(memberId);
        if (context != null)
        {
            context.process.kill();
        }
    }

    @Override
    public void onLeader(final int memberId)
    {
        world.tell("replica " + memberId + " leads " + info.name());
    }

    @Override
    Inlet connect(final VirtualProcess process)
    {
        return new Connection(process);
    }

    @Override
    long lastSequence()
    {
        return cluster.lastSequence();
    }

    @Override
    void inject(final LogsFault fault, final long durationNs)
    {
        final int member = world.random.nextInt(info.replicas().size());
        final int choice = world.random.nextInt(1 << 20);
        final Optional<VirtualProcess> process = Optional.ofNullable(contexts.get(member)).map(found -> found.process);
        world.onFault(fault.name(), "replica " + member + " of " + info.name());
        switch (fault)
        {
            case REPLICA_CRASH -> cluster.inject(
                choice % 4 == 0 ? Fault.Kind.CRASH_INSIDE : Fault.Kind.CRASH, member, 1 + choice % 37, durationNs);
            case REPLICA_PAUSE ->
            {
                cluster.inject(Fault.Kind.PAUSE, member, 0, durationNs);
                process.ifPresent(paused -> paused.pause(durationNs));
            }
            case LEADER_CHANGE -> cluster.inject(Fault.Kind.HAND_OVER, member, member, 0);
            case QUORUM_LOSS -> stopLeader(durationNs);
            case CLOCK_JUMP -> cluster.inject(Fault.Kind.CLOCK_STEP, member, 0, durationNs << choice % 10);
            case NETWORK_PARTITION ->
            {
                final int other = choice % info.replicas().size();
                cluster.inject(other == member ? Fault.Kind.CUT_LEADER : Fault.Kind.CUT, member, other, 0);
                // Long enough for an election in most cases.
                world.after(4 * durationNs, () -> cluster.inject(Fault.Kind.HEAL_ALL, 0, 0, 0));
            }
            case SESSION_EXPIRY -> cluster.inject(Fault.Kind.EXPIRE, member, choice, 0);
            case MEMBERSHIP_CHANGE -> cluster.inject(Fault.Kind.CHANGE_MEMBERS, member, choice, 0);
            default -> process.ifPresent(cut -> cut.cutOneConnection(durationNs));
        }
    }

    @Override
    void calm()
    {
        cluster.calm();
    }

    @Override
    void stopLeader(final long durationNs)
    {
        cluster.inject(Fault.Kind.CRASH_ALL, 0, 0, durationNs);
    }

    @Override
    void restore(final long sequence)
    {
        throw new UnsupportedOperationException("restore needs a simulation withoutConsensus()");
    }

    @Override
    void drop()
    {
        isDropped = true;
        cluster.close();
    }

    /** Polls a client for as long as its process lives, and pauses with it. */
    private final class Connection implements Inlet
    {
        private final VirtualProcess process;
        private final MachineClient client = cluster.connect();
        /** Only the latest scheduled poll runs. */
        private long polls;

        private Connection(final VirtualProcess process)
        {
            this.process = process;
            process.onKill(client::vanish);
        }

        @Override
        public void receiveAfter(final long delayNs, final VirtualRequest request)
        {
            if (request.bytes.length > world.settings.longest())
            {
                world.fail(new LongCommand(request.bytes.length));
                return;
            }
            process.after(delayNs, () ->
            {
                if (isDropped)
                {
                    request.onFailure(dropped());
                }
                else
                {
                    client.send(request);
                    poll();
                }
            });
        }

        private void poll()
        {
            if (isDropped)
            {
                client.vanish().forEach(request -> request.onFailure(dropped()));
                return;
            }
            client.poll(world.nowNs());
            final long poll = ++polls;
            process.after(client.isWaiting() ? BUSY_POLL_NS : IDLE_POLL_NS, () ->
            {
                if (poll == polls)
                {
                    poll();
                }
            });
        }
    }

    /** One life of a replica. */
    private final class Context extends ReplicaContext
    {
        private Context(final int memberId)
        {
            super(world, catalog, info, memberId);
        }

        @Override
        public boolean isLeader()
        {
            return process.isAlive() && cluster != null && cluster.leads(memberId());
        }
    }
}

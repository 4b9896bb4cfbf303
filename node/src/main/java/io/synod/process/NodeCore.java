// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

import org.agrona.concurrent.NanoClock;

import io.synod.ReplicatedStateMachine;
import io.synod.applier.DivergenceReports;
import io.synod.applier.HeapBudget;
import io.synod.client.ClientTimes;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.ClientTransport;
import io.synod.client.loop.LoopEnvironment;
import io.synod.client.loop.LoopHost;
import io.synod.logs.LogSurvey;
import io.synod.logs.NodeContext;
import io.synod.logs.ReplicaManager;
import io.synod.logs.StateRepairs;
import io.synod.machine.TrialRestore;
import io.synod.member.MemberHost;
import io.synod.member.MemberPorts;
import io.synod.member.clients.LocalStreams;
import io.synod.member.clients.LocalTransport;
import io.synod.member.clients.MemberWiring;
import io.synod.member.clients.NodeStreams;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.MemberControl;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.member.peers.DataVolume;
import io.synod.member.peers.PeerGate;
import io.synod.member.storage.SnapshotThreads;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.server.LogScope;
import io.synod.transport.aeron.PeerLinks;
import io.synod.transport.aeron.Sleeper;

/**
 * Assembles a node from its storage and its transport: the main log's member, the peer gate, the named logs and the
 * duty cycle. It starts no thread. {@link NodeProcess} runs it on threads, and the simulator in virtual time.
 */
public final class NodeCore
{
    /** The end of a message that says why a node is not ready. */
    public static final String RISK = ": stopping another member now could cost the majority";

    /**
     * What the process, or the simulator, gives to the node.
     *
     * @param volume   identifies the file system of the data directory; see {@link DataVolume}.
     * @param replica  wakes the thread that runs the {@link #cycle}.
     * @param syncer   wakes the thread that runs the main log's syncer.
     * @param freeHeap the heap that state machines may fill, in bytes.
     * @param reports  gets the errors that stop nothing.
     * @param faults   gets the errors of named logs that must stop the node.
     * @param recorder writes the file {@code node}, which must not delay the replica thread.
     */
    public record Services(
        NodeTransport transport,
        MemberMetrics metrics,
        DataVolume volume,
        Sleeper replica,
        Sleeper syncer,
        long freeHeap,
        Consumer<Throwable> reports,
        Consumer<Throwable> faults,
        Executor recorder,
        DivergenceReports divergences,
        Function<MemberConfig, MemberPorts> ports)
    {
    }

    private final MemberConfig config;
    private final LocalStreams local;
    private final MemberHost main;
    private final ReplicaManager manager;
    private final DutyCycle cycle;
    private final GateWatch gateWatch;
    private final NanoClock clock;
    private final Supplier<String> snapshotStall;
    private final StateRepairs repairs;
    private volatile LogSurvey survey;

    /** The state machine may be null, and so may its spare instance for a {@link TrialRestore}. */
    public NodeCore(
        final MemberConfig config,
        final boolean hasNamedLogs,
        final NodeStorage storage,
        final Services services,
        final ReplicatedStateMachine machine,
        final ReplicatedStateMachine spare)
    {
        this.config = config;
        final PeerLinks peers = services.transport().peers();
        local = new LocalStreams(services.transport().clients());
        final NodeStreams streams = new NodeStreams(config, peers, local);
        final PeerGate gate =
            new PeerGate(storage.records(), services.volume(), config.peerIdentity(), peers, peers::mute);
        final HeapBudget heap = new HeapBudget(services.freeHeap());
        final MemberWiring wiring = new MemberWiring(streams, peers, services.syncer(), new Sleeper(),
            new SnapshotThreads(config.memberId(), config.environment()), services.reports(), LogScope.DEFAULT, gate,
            storage.clock());
        main = new MemberHost(config, storage.journal(), services.metrics(), new MemberControl(), wiring,
            new MemberHost.Application(
                machine, TrialRestore.of(spare, services.reports()), heap, services.replica(), new Sleeper()),
            services.ports().apply(config));
        if (hasNamedLogs && machine != null)
        {
            main.mailbox().limit().share(heap);
        }

        final NodeContext context = new NodeContext(config, streams, heap, services.divergences(), services.reports(),
            services.faults(), gate, storage.clock(), services.ports());
        manager = hasNamedLogs ? new ReplicaManager(context, main.member(), services.replica()) : null;
        cycle = new DutyCycle(services.transport(), config.environment(), wiring, main.duty(),
            hasNamedLogs ? manager.router() : null, "synod-replica-" + config.memberId());
        clock = config.environment();
        snapshotStall = main.member()::snapshotStall;
        repairs = hasNamedLogs ? new StateRepairs(manager) : null;
        gateWatch = new GateWatch(gate, services.metrics().alarms(), services.recorder(), config.environment());
    }

    /**
     * Adds the node's own client to the duty cycle, between two steps or before the first. It reaches this member in
     * memory, and the other members through {@code network}. Its host must wake the replica thread.
     */
    public ClientLoop addClient(
        final LoopEnvironment environment, final ClientTransport network, final ClientTimes times, final LoopHost host)
    {
        final ClientLoop client = new ClientLoop(environment, new LocalTransport(config.memberId(), local, network),
            config.members(), config.identity(), times, loop -> host);
        cycle.add(client);
        return client;
    }

    public MemberHost main()
    {
        return main;
    }

    /** The named logs, which the caller must start; null without them. */
    public ReplicaManager manager()
    {
        return manager;
    }

    /** The work of the replica thread, for all logs. */
    public DutyCycle cycle()
    {
        return cycle;
    }

    /** Starts the periodic summary of the named logs. {@link #tick} calls {@code catalog} with the current time. */
    public void startSurvey(final LongFunction<LogSurvey.CatalogView> catalog, final BiConsumer<Level, String> logger)
    {
        survey = new LogSurvey(manager, catalog, logger);
    }

    /** The summary of the named logs; null without named logs, and before {@link #startSurvey}. */
    public LogSurvey survey()
    {
        return survey;
    }

    /**
     * Saves the file {@code node} when it is due, and watches the state machines and the named logs. Call this many
     * times a second, on one thread that is not the replica thread.
     */
    public void tick()
    {
        gateWatch.run();
        if (main.machineReport() != null)
        {
            main.machineReport().checkState();
            main.member().wiring().writers().check(clock.nanoTime());
            main.machineReport().checkCall(clock.nanoTime(), snapshotStall);
        }
        if (manager != null)
        {
            manager.threads().check();
            repairs.run();
        }
        if (survey != null)
        {
            survey.run();
        }
    }

    /** Returns why the node's logs are not ready for another node to stop; null if they are. Thread-safe. */
    public String unreadiness()
    {
        final MemberMetrics metrics = main.member().metrics();
        if (metrics.get(Metric.LEADER_BALLOT) == Ballot.NONE)
        {
            return "no leader is known";
        }
        if (metrics.get(Metric.CAUGHT_UP) == 0)
        {
            return "the member has not caught up yet" + RISK;
        }
        final String ofCatalog = survey == null ? "" : survey.unreadiness();
        if (!ofCatalog.isEmpty())
        {
            return ofCatalog + RISK;
        }
        if (manager != null && !manager.hasCaughtUp())
        {
            return "the member's named logs have not caught up yet" + RISK;
        }
        final long awaited = metrics.get(Metric.AWAITED_LINKS);
        return awaited == MemberSet.EMPTY ? null :
            "the member has no two-way link to " + MemberSet.describe(awaited) + " yet" + RISK;
    }

    /** Asks all logs to hand over leadership. Each latch opens when its log has done so, or has given up. */
    public List<CountDownLatch> startLeaving()
    {
        final List<CountDownLatch> leaving = new ArrayList<>(List.of(main.duty().startLeaving()));
        leaving.addAll(manager == null ? List.of() : manager.startLeaving());
        return leaving;
    }

    /** Saves the file {@code node} for the last time. Call this when the agents have stopped. */
    public void onStopped()
    {
        gateWatch.onClose();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

import io.synod.SynodException;
import io.synod.client.Members;
import io.synod.client.futures.Callbacks;
import io.synod.client.logs.ClusterLogs;
import io.synod.client.logs.LogConnector;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.ClientTransport;
import io.synod.client.loop.LoopEnvironment;
import io.synod.client.loop.LoopHost;
import io.synod.client.sharing.RingBudget;
import io.synod.failure.Reason;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.simulator.check.Violation;
import io.synod.simulator.environment.SimClock;
import io.synod.simulator.environment.SimStream;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;
import io.synod.support.Causes;
import io.synod.transport.CountedFrames;
import io.synod.transport.FrameError;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.MemberChannels;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.ReplyAdapter;
import io.synod.transport.keys.Party;

/**
 * A production {@link SynodClient} in a simulated process. This class replaces only its thread, its clocks and its
 * network. The loop takes a step when it is woken, when a frame arrives, and when its timers are due. A node's own
 * client runs in the node's duty cycle instead, and reaches its member in memory.
 */
public final class WholeClient implements LoopHost, ClientTransport
{
    private static final int MAX_FRAME_LENGTH = 2 << 20;
    /** The failures that faults can cause. */
    private static final Set<Reason> EXPECTED = EnumSet.complementOf(EnumSet.of(Reason.FAULTED, Reason.MISUSE));

    final SimNodes nodes;
    /** {@link Members#NOBODY} for a client outside the cluster. */
    final int nodeId;
    final SimRandom random;
    boolean isCalm;
    private final SimOptions options;
    /** The process of the node; null for a client outside the cluster. */
    private final RunningNode host;
    private final ClientProcess process;
    private final ClientLoop loop;
    private final LogConnector connector;
    private final SynodClient log;
    /** Null until the loop first opens them. */
    private SimChannels channels;
    private SessionSpy spy;
    private Runnable midStep = () -> {};
    /** How far the client's clock is ahead of its machine's, because the client has waited. */
    private long waitedNs;
    private boolean isWoken;
    private boolean isTimerSet;
    private boolean hasCrashed;

    private WholeClient(
        final SimNodes nodes,
        final RunningNode host,
        final SimRandom random,
        final SimClock clock,
        final ClientProcess process)
    {
        this.nodes = nodes;
        this.host = host;
        this.random = random;
        this.process = process;
        nodeId = host == null ? Members.NOBODY : host.node.memberId;
        options = nodes.all.get(0).options;
        final ClientConfig config = NodeConfigs.ofClient(options);
        final LoopEnvironment environment = new LoopEnvironment(() -> clock.localNs() + waitedNs,
            () -> TimeUnit.NANOSECONDS.toMillis(clock.wallNs()), random::nextLong, report -> {}, () -> null);
        loop = host != null ? host.core.addClient(environment, this, config.times(), this) : new ClientLoop(environment,
            this, config.members(), new ClientIdentity(NodeConfigs.CLUSTER_ID, 0), config.times(), created -> this);
        connector = new LogConnector(
            new LogConnector.Owner("the client", Party.MEMBER, false, nodeId, config.maxCommandLength()),
            loop, Callbacks.on(task -> process.after(0, task)), new RingBudget(0));
        log = SynodClient.over(config, connector);
    }

    public static WholeClient outside(
        final SimNodes nodes, final SimRandom random, final SimClock clock, final ClientProcess process)
    {
        return new WholeClient(nodes, null, random, clock, process);
    }

    /** Starts the client of a node that {@linkplain SimNode#lacksClient lacks one}. Callbacks run in the process. */
    public static WholeClient inside(final SimNode node, final SimRandom random, final ClientProcess process)
    {
        node.running.hasClient = true;
        return new WholeClient(node.nodes, node.running, random, node.clock, process);
    }

    /** Fails the run if a request has failed for a reason that no fault explains. Null means success. */
    public static void checkExpected(final Throwable failure)
    {
        if (failure != null &&
            SynodException.failureOf(failure).filter(known -> EXPECTED.contains(known.reason())).isEmpty())
        {
            final Violation violation = new Violation("I14", "a client has failed: " + Causes.unwrap(failure));
            violation.initCause(failure);
            throw violation;
        }
    }

    public SynodClient log()
    {
        return log;
    }

    public ClusterLogs logs()
    {
        return (ClusterLogs)log.logs();
    }

    public void observe(final SessionSpy newSpy)
    {
        spy = newSpy;
    }

    /** Sets what the application does between the halves of each step, as its own thread could. */
    public void duringSteps(final Runnable action)
    {
        midStep = action;
    }

    /** Closes the client without waiting for its commands. */
    public void close()
    {
        log.abort();
    }

    public boolean isClosed()
    {
        return connector.isClosed();
    }

    // Faults.

    public List<SimLink> linksTo(final int memberId)
    {
        return channels == null ? List.of() : channels.linksTo(memberId);
    }

    public void calm()
    {
        isCalm = true;
        forEachLink(SimLink::calm);
    }

    public void crash()
    {
        final boolean isStepped = host != null && !isDead();
        hasCrashed = true;
        forEachLink(SimLink::crash);
        if (isStepped)
        {
            // The node lives on, and would keep the connections alive.
            loop.end(null);
        }
    }

    /** Whether the client has crashed, alone or with its node. */
    @SuppressWarnings("ReferenceEquality") // Each start of a node has a new process.
    public boolean isDead()
    {
        return hasCrashed || host != null && host.node.running != host;
    }

    private void forEachLink(final Consumer<SimLink> action)
    {
        if (channels != null)
        {
            channels.forEachLink(action);
        }
    }

    public String describe()
    {
        return nodes.all.stream().map(node -> " member " + node.memberId +
            linksTo(node.memberId).stream().map(SimLink::describe).toList()).collect(Collectors.joining());
    }

    // The loop's thread.

    @Override
    public void wake()
    {
        if (host != null && !isDead())
        {
            host.node.wakeSoon();
        }
        else if (host == null && !isWoken)
        {
            isWoken = true;
            process.after(random.exponential(options.delayNs() / 8), () ->
            {
                isWoken = false;
                step();
            });
        }
    }

    /** Runs the loop once, and arranges the next step. */
    public void step()
    {
        if (isDead())
        {
            return;
        }
        final long startNs = loop.nanoTime();
        loop.send(startNs);
        midStep.run();
        loop.receive(startNs);
        final long idleNs = loop.idleNs(loop.nanoTime());
        if (idleNs == 0)
        {
            wake();
        }
        else if (idleNs != Long.MAX_VALUE && !isTimerSet)
        {
            // Timers are late, as on a busy machine. Steps that find nothing to do would make runs much slower.
            final long pauseNs = options.timing().heartbeatIntervalNs() / 3;
            isTimerSet = true;
            process.after(Math.max(idleNs, random.between(pauseNs / 2, 3 * pauseNs / 2)), () ->
            {
                isTimerSet = false;
                step();
            });
        }
    }

    /**
     * Nothing else can run while the application waits, as it does to close something. So time passes only for this
     * client, as if the network had stalled, until the wait times out.
     */
    @Override
    public void park(final long maxNs)
    {
        if (isDead() || loop.doWork() == 0)
        {
            Violation.check(maxNs != Long.MAX_VALUE, "V2", "a simulated client waits without a timeout");
            waitedNs += isDead() ? Math.max(maxNs, TimeUnit.SECONDS.toNanos(1)) : maxNs;
        }
        wake();
    }

    // The transport.

    @Override
    public CompletableFuture<MemberChannels> open(final MemberAddresses members)
    {
        channels = new SimChannels(this);
        return CompletableFuture.completedFuture(channels);
    }

    @Override
    public int maxCommandLength()
    {
        return MAX_FRAME_LENGTH;
    }

    /** Sends a request, and lets the checks see it. */
    boolean send(
        final SimLink link,
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int offset,
        final int length)
    {
        try
        {
            final boolean isSent = link.sendRequest(head, headLength, body, offset, length);
            if (isSent && spy != null && NodeSide.logOf(head) == 0)
            {
                spy.read(head, body, offset, length);
            }
            return isSent;
        }
        catch (final RuntimeException | AssertionError ex)
        {
            // The loop takes this for the failure of one connection.
            nodes.events.after(0, () -> LangUtil.rethrowUnchecked(ex));
            throw ex;
        }
    }

    /** Passes a frame to the client, and checks that its adapters accept it unless it is corrupted (W1). */
    boolean receive(final SimStream.Frame frame, final ControlledFrameHandler handler)
    {
        final DirectBuffer bytes = frame.bytes();
        final List<CountedFrames> adapters = loop.adaptersOf(ReplyAdapter.connectionId(bytes, 0, bytes.capacity()));
        final long accepted = count(adapters, FrameError.NONE);
        final long rejected = countRejected(adapters);
        final boolean isTaken = handler.onFrame(bytes, 0, bytes.capacity());
        final long newlyAccepted = count(adapters, FrameError.NONE) - accepted;
        // No adapter reads a frame for a closed connection, or one that waits for its subscriber.
        if (newlyAccepted > 0 || countRejected(adapters) > rejected)
        {
            failOutside(() -> frame.checkAccepted(newlyAccepted));
        }
        return isTaken;
    }

    private static long count(final List<CountedFrames> adapters, final FrameError kind)
    {
        return adapters.stream().mapToLong(adapter -> adapter.count(kind)).sum();
    }

    /** A connection rightly rejects the intact frames of a log that another one has replaced. */
    private static long countRejected(final List<CountedFrames> adapters)
    {
        return adapters.stream().mapToLong(CountedFrames::refused).sum() - count(adapters, FrameError.FOREIGN_GROUP);
    }

    /** The loop would take a violation for a fault of its channels. */
    private void failOutside(final Runnable check)
    {
        try
        {
            check.run();
        }
        catch (final Violation violation)
        {
            nodes.events.after(0, () -> LangUtil.rethrowUnchecked(violation));
        }
    }

    /** As {@link #receive}, and lets the spy see the reply. */
    void receiveReply(final SimStream.Frame frame, final FrameHandler handler)
    {
        final boolean isObserved = spy != null && !frame.isCorrupted() && NodeSide.logOf(frame.bytes()) == 0;
        if (isObserved)
        {
            spy.beforeReply(frame.bytes());
        }
        receive(frame, (buffer, offset, length) ->
        {
            handler.onFrame(buffer, offset, length);
            return true;
        });
        if (isObserved)
        {
            spy.afterReply(frame.bytes());
        }
    }
}

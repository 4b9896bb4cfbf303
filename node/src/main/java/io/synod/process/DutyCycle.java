// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.client.loop.ClientLoop;
import io.synod.clock.ClusterClock;
import io.synod.logs.ReplicaRouter;
import io.synod.member.MemberDuty;
import io.synod.member.clients.MemberWiring;
import io.synod.member.peers.PeerGate;
import io.synod.transport.FrameGroups;
import io.synod.transport.aeron.ClientStreams;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.PeerLinks;

/**
 * The replica thread's loop. Each step receives, passes the frames from peers and clients to their logs, runs the
 * replicas, and sends what they have offered. The node's own client runs before and after the replicas. So its command
 * reaches the journal and the network in one step, and its future completes in the step that learns the decision.
 */
public final class DutyCycle implements Agent
{
    /** The media driver may have more to send after a step in which it moved this many bytes. */
    private static final int MANY_BYTES = 4096;

    /** A step that moves this many bytes has carried more than heartbeats and keep-alives. */
    private static final int TRANSFER_BYTES = 1024;
    private static final int FRAGMENT_LIMIT = 256;
    /**
     * Higher than {@link #FRAGMENT_LIMIT}, because commands that are polled together become one entry. The cost of an
     * entry hardly depends on how many commands it has.
     */
    private static final int CLIENT_FRAGMENT_LIMIT = 512;

    private final NodeTransport driver;
    private final NanoClock time;
    private final PeerLinks peers;
    private final ClientStreams ingress;
    private final MemberDuty main;
    /** Runs the named logs. Null without the option {@code namedLogs}; the main log then rejects their frames. */
    private final ReplicaRouter named;
    private final FrameHandler peerFrames;
    private final ControlledFrameHandler clientFrames;
    private final BatchDelay batchDelay = new BatchDelay();
    private final ClusterClock clock;
    private final PeerGate gate;
    private final String name;
    private final AtomicLong steps = new AtomicLong();
    private volatile Path threadPath;
    /** Null if the node has no client. */
    private ClientLoop client;
    private boolean isActive;
    /** Whether the clients were not polled in the last step, so that their commands accumulate. */
    private boolean isGathering;
    /** The number of fragments from peers in the last step. They count as work, but leave nothing to send. */
    private int peerFragments;

    DutyCycle(
        final NodeTransport driver,
        final NanoClock time,
        final MemberWiring wiring,
        final MemberDuty main,
        final ReplicaRouter named,
        final String name)
    {
        this.driver = driver;
        this.time = time;
        peers = wiring.streams().peers();
        ingress = wiring.streams().ingress();
        this.main = main;
        this.named = named;
        peerFrames = this::onPeerFrame;
        clientFrames = named == null ? main::onClientFrame : this::onClientFrame;
        clock = wiring.clock();
        gate = wiring.gate();
        this.name = name;
    }

    void add(final ClientLoop ownClient)
    {
        client = ownClient;
    }

    @Override
    public void onStart()
    {
        if (named != null)
        {
            named.onStart();
            main.useGraceOf(named.pulses());
        }
        try
        {
            threadPath = Path.of("/proc").resolve(Files.readSymbolicLink(Path.of("/proc/thread-self")));
        }
        catch (final IOException | UnsupportedOperationException ex)
        {
            // Only Linux has /proc/thread-self.
            threadPath = null;
        }
    }

    /** The number of steps so far, which stops growing if the replica thread stalls. Any thread may call this. */
    long steps()
    {
        return steps.getAcquire();
    }

    /** The replica thread's directory in {@code /proc}; null on systems other than Linux. */
    Path threadPath()
    {
        return threadPath;
    }

    @Override
    public int doWork()
    {
        steps.setRelease(steps.getPlain() + 1);
        final long nowNs = time.nanoTime();
        int moved = driver.receive();
        int clientWork = client == null ? 0 : client.send(nowNs);
        final int workCount = runReplicas(nowNs);
        moved += driver.send();
        // Only after sending, because a thread that the client wakes may take this thread's core.
        clientWork += completeRequests(nowNs);
        // If nothing is left to do but the fsync, as with a single command in flight, do it on this thread. That saves
        // the handover to the syncer's thread.
        final boolean isIdle = workCount == peerFragments && (moved == 0 || moved < MANY_BYTES && !isBusy());
        final int forced = main.force(isIdle);
        if (forced > 0)
        {
            // Send the vote that was waiting for the fsync.
            final long syncedNs = time.nanoTime();
            runReplicas(syncedNs);
            moved += driver.send();
            clientWork += completeRequests(syncedNs);
        }
        isActive = (named != null && named.takeActive()) || main.isActive() || moved >= TRANSFER_BYTES ||
            (client != null && !client.isResting());
        final int allWork = moved + workCount + clientWork + forced;
        if (allWork > 0 || !isGathering)
        {
            return allWork;
        }
        // Do not sleep: commands may be waiting unpolled, and nothing would wake this thread for them.
        YieldingIdleStrategy.INSTANCE.idle();
        return 1;
    }

    private int runReplicas(final long nowNs)
    {
        peerFragments = peers.poll(peerFrames, FRAGMENT_LIMIT);
        int workCount = peerFragments + gate.work(nowNs, isActive) + clock.work(nowNs) + main.prepare(nowNs);
        if (main.takesPart())
        {
            isGathering = batchDelay.isWaiting(nowNs, undecidedSlots());
            final int frames = isGathering ? 0 : ingress.poll(clientFrames, CLIENT_FRAGMENT_LIMIT);
            batchDelay.onPolled(nowNs, frames);
            workCount += frames;
        }
        workCount += named == null ? 0 : named.watchPeers(nowNs);
        workCount += main.doWork(nowNs);
        return named == null ? workCount : workCount + named.doWork(nowNs);
    }

    private int completeRequests(final long nowNs)
    {
        return client == null ? 0 : client.receive(nowNs);
    }

    private long undecidedSlots()
    {
        // Cap the named logs' count, so that one log with a full window does not lengthen the batch delay of all logs.
        return Math.max(
            main.undecidedSlots(), named == null ? 0 : Math.min(BatchDelay.ENOUGH_UNDER_WAY, named.undecidedSlots()));
    }

    /** Whether a leader has entries in flight, or many logs have work. */
    private boolean isBusy()
    {
        return undecidedSlots() >= BatchDelay.BUSY || named != null && named.isCrowded();
    }

    private void onPeerFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!gate.admits(buffer, offset, length))
        {
            return;
        }
        final int id = FrameGroups.of(buffer, offset, length);
        if (id == 0 || named == null)
        {
            main.onPeerFrame(buffer, offset, length);
        }
        else
        {
            named.onPeerFrame(id, buffer, offset, length);
        }
    }

    private boolean onClientFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final int id = FrameGroups.of(buffer, offset, length);
        return id == 0 ? main.onClientFrame(buffer, offset, length) : named.onClientFrame(id, buffer, offset, length);
    }

    /** Whether the last step had more to do than heartbeats and keep-alives. */
    boolean isActive()
    {
        return isActive;
    }

    @Override
    public void onClose()
    {
        try
        {
            main.onClose();
            if (named != null)
            {
                named.onClose();
            }
        }
        finally
        {
            if (client != null)
            {
                client.end(client.fault());
            }
        }
    }

    @Override
    public String roleName()
    {
        return name;
    }
}

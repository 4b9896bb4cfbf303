// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import org.agrona.DirectBuffer;

import io.synod.logs.ReplicaRouter;
import io.synod.member.MemberDuty;
import io.synod.member.clients.NodeStreams;
import io.synod.transport.FrameGroups;
import io.synod.transport.aeron.ClientIngress;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.PeerChannels;

/** One step of all replicas of a node: polls the streams that they share, and passes each frame to its log. */
final class ReplicaDuty
{
    private static final int FRAGMENT_LIMIT = 256;

    /**
     * The limit for client frames. Commands polled together become one entry, whose cost hardly depends on their
     * number.
     */
    private static final int CLIENT_FRAGMENT_LIMIT = 512;

    private final PeerChannels peers;
    private final ClientIngress ingress;
    private final MemberDuty main;
    /** Null without the option {@code namedLogs}: log 0 then rejects the frames of other logs. */
    private final ReplicaRouter named;
    private final FrameHandler peerFrames;
    private final ControlledFrameHandler clientFrames;
    private final BatchDelay batchDelay = new BatchDelay();
    private boolean isGathering;
    private int peerFragments;

    ReplicaDuty(final NodeStreams streams, final MemberDuty main, final ReplicaRouter named)
    {
        peers = streams.peers();
        ingress = streams.ingress();
        this.main = main;
        this.named = named;
        peerFrames = named == null ? main::onPeerFrame : this::onPeerFrame;
        clientFrames = named == null ? main::onClientFrame : this::onClientFrame;
    }

    /** Call this before the first step. */
    void onStart()
    {
        if (named != null)
        {
            named.onStart();
        }
    }

    /** {@code timeNs} is the wall clock in nanoseconds since 1970, for replicated time. */
    int doWork(final long nowNs, final long timeNs)
    {
        peerFragments = peers.poll(peerFrames, FRAGMENT_LIMIT);
        int workCount = peerFragments + main.prepare(nowNs);
        if (main.takesPart())
        {
            workCount += pollClients(nowNs);
        }
        workCount += main.doWork(nowNs, timeNs);
        return named == null ? workCount : workCount + named.doWork(nowNs, timeNs);
    }

    /** The part of the last step's work count that comes from receiving peers' frames, which leaves nothing to send. */
    int peerFragments()
    {
        return peerFragments;
    }

    private int pollClients(final long nowNs)
    {
        isGathering = batchDelay.isWaiting(nowNs, undecidedSlots());
        final int frames = isGathering ? 0 : ingress.poll(clientFrames, CLIENT_FRAGMENT_LIMIT);
        batchDelay.onPolled(nowNs, frames);
        return frames;
    }

    private long undecidedSlots()
    {
        // A named log with a full window must not lengthen the wait of all other logs.
        return Math.max(
            main.undecidedSlots(), named == null ? 0 : Math.min(BatchDelay.ENOUGH_UNDER_WAY, named.undecidedSlots()));
    }

    private void onPeerFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final int id = FrameGroups.of(buffer, offset, length);
        if (id == 0)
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

    /**
     * Whether a leader has entries in flight, or many logs have work. The media driver then continues as long as it has
     * work. At one datagram per step, frames would queue up until every campaign times out.
     */
    boolean isBusy()
    {
        return undecidedSlots() >= BatchDelay.BUSY || named != null && named.isCrowded();
    }

    /**
     * Whether the clients' commands are left waiting for a moment. This thread must not sleep then, because nothing
     * would wake it for them.
     */
    boolean isGathering()
    {
        return isGathering;
    }

    /** Whether a replica had more to do than heartbeats. Call this once after each step. */
    boolean takeActive()
    {
        return (named != null && named.takeActive()) || main.isActive();
    }

    /** Syncs the journal of log 0 if this thread is idle. Returns 0 if nothing was synced. */
    int force(final boolean isIdle)
    {
        return main.force(isIdle);
    }

    /** Call this after the last step. */
    void onClose()
    {
        main.onClose();
        if (named != null)
        {
            named.onClose();
        }
    }
}

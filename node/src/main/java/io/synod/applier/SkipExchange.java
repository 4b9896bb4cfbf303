// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.agrona.DirectBuffer;

import io.synod.protocol.MemberSet;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.transport.FrameSink;
import io.synod.transport.MachineStep;
import io.synod.transport.PeerIdentity;
import io.synod.transport.SkipChannel;

/**
 * Tells the peers which steps this member skips, so that members that were down, and new ones, skip them too. It also
 * ends the wait before a step that failed before the restart. Runs on the replica thread.
 */
final class SkipExchange
{
    /** For how long a member with a leader waits for a peer's or an operator's word before it tries the step again. */
    static final long HOLD_NS = 5_000_000_000L;
    private static final long REPEAT_NS = 1_000_000_000L;
    private static final long REST_NS = 100_000_000L;

    private final ApplierMailbox mailbox;
    private final ReplicaView view;
    private final int memberId;
    private final SkipChannel channel;
    /** For each step that this member does not skip yet, the peers that do. */
    private final Map<MachineStep, Long> skippers = new HashMap<>();
    /** The peers that have been sent the first {@link #toldSteps} steps since {@link #toldNs}. */
    private long told = MemberSet.EMPTY;
    private int toldSteps;
    private long toldNs;
    private boolean wasHeld;
    private boolean isCountingDown;
    private long releaseNs;

    SkipExchange(
        final ApplierMailbox mailbox, final ReplicaView view, final PeerIdentity identity, final FrameSink sink)
    {
        this.mailbox = mailbox;
        this.view = view;
        memberId = identity.memberId();
        channel = new SkipChannel(identity, sink);
    }

    private BadSteps steps()
    {
        return mailbox.health().badSteps();
    }

    void onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        channel.onFrame(buffer, offset, length, this::onSkipped);
    }

    /** One peer is no proof, because an order may have reached only that peer, and others may have applied the step. */
    void onSkipped(final MachineStep step, final int from)
    {
        final long voters = view.currentMembership().voters();
        final long known = skippers.merge(step, MemberSet.of(from), (one, other) -> one | other);
        if (steps().hasFailedAt(step) || MemberSet.size(known & voters) > MemberSet.size(voters) / 2)
        {
            steps().skips().add(step);
            skippers.remove(step);
        }
    }

    void work(final long nowNs)
    {
        if (steps().held() != null)
        {
            hold(nowNs);
        }
        else if (wasHeld)
        {
            wasHeld = false;
            mailbox.applier().wake();
        }
        final List<MachineStep> stored = steps().skips().stored();
        if (!stored.isEmpty())
        {
            tell(stored, nowNs);
        }
    }

    /** Waiting for a leader brings a majority together, even if each member would fail right after its restart. */
    private void hold(final long nowNs)
    {
        wasHeld = true;
        if (steps().takeAsked() || !isCountingDown)
        {
            isCountingDown = view.isLeaderAlive();
            releaseNs = nowNs + HOLD_NS;
        }
        else if (nowNs - releaseNs >= 0)
        {
            steps().release();
        }
    }

    private void tell(final List<MachineStep> stored, final long nowNs)
    {
        if (stored.size() != toldSteps || nowNs - toldNs >= REPEAT_NS)
        {
            told = MemberSet.EMPTY;
            toldSteps = stored.size();
            toldNs = nowNs;
        }
        final long peers = view.currentMembership().peersOf(memberId) & ~told;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (view.isHeard(peer) && send(peer, stored))
            {
                told = MemberSet.with(told, peer);
            }
        }
    }

    private boolean send(final int peer, final List<MachineStep> stored)
    {
        return stored.stream().allMatch(step -> channel.sendSkipped(peer, step));
    }

    /** See {@link Replica#restNs}. */
    long restNs()
    {
        if (wasHeld)
        {
            return REST_NS;
        }
        return steps().skips().stored().isEmpty() ? Replica.UNTIL_WOKEN : REPEAT_NS;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.DirectBuffer;

import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.transport.DigestAdapter;
import io.synod.transport.DigestEncoder;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerIdentity;
import io.synod.transport.SampleChannel;
import io.synod.transport.StateDigests;

/**
 * Carries digests and samples between the applier and the peers, on the replica thread. An idle log sends each sample
 * only once. So whenever one may have been lost, this class makes the applier exchange the samples again.
 */
final class DigestLinks
{
    private static final long RETRY_NS = 200_000_000L;

    private final ApplierMailbox mailbox;
    private final MachineHealth health;
    private final ReplicaView view;
    private final CurrentMembership membership;
    private final int memberId;
    private final DigestEncoder encoder;
    private final DigestAdapter adapter;
    private final SampleChannel samples;
    private final long[] digests = new long[StateDigests.MAX_DIGESTS];
    /** The peers that have a link to this member in both directions. */
    private long linked = MemberSet.EMPTY;
    private boolean isSampleLost;
    private long exchangedNs = Long.MIN_VALUE / 2;

    DigestLinks(final ApplierMailbox mailbox, final ReplicaView view, final PeerIdentity identity, final FrameSink sink)
    {
        this.mailbox = mailbox;
        this.view = view;
        health = mailbox.health();
        membership = view.currentMembership();
        memberId = identity.memberId();
        encoder = new DigestEncoder(identity, sink);
        adapter = new DigestAdapter(identity, mailbox.inbox()::putPeersDigests);
        samples = new SampleChannel(identity, sink,
            (from, sample, length) -> isSampleLost |= !mailbox.inbox().putPeersSample(from, sample, length));
    }

    void onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        if (PeerAdapter.templateId(buffer, offset, length) == SampleChannel.TEMPLATE_ID)
        {
            samples.onFrame(buffer, offset, length);
        }
        else
        {
            adapter.onFrame(buffer, offset, length);
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only this thread writes
    void work(final long nowNs)
    {
        final long members = membership.get().members();
        final long before = linked;
        linked = MemberSet.EMPTY;
        final long peers = MemberSet.without(members, memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (view.isHeard(peer) && MemberSet.contains(view.heardBy(peer), memberId))
            {
                linked = MemberSet.with(linked, peer);
            }
        }
        final boolean isChanged = members != health.members || (linked & ~before) != MemberSet.EMPTY;
        if (isChanged || isSampleLost && nowNs - exchangedNs >= RETRY_NS)
        {
            isSampleLost = false;
            exchangedNs = nowNs;
            health.members = members;
            health.exchanges = health.exchanges + 1;
            mailbox.applier().wake();
        }
    }

    /** See {@link Replica#restNs}. */
    long restNs()
    {
        return isSampleLost ? RETRY_NS : Replica.UNTIL_WOKEN;
    }

    /** Sends a {@link DigestMessage} to all peers. */
    void sendDigests(final DirectBuffer buffer, final int index, final int length)
    {
        final long lastSequence = DigestMessage.lastSequence(buffer, index);
        final int count = DigestMessage.read(buffer, index, length, digests);
        final long peers = membership.peersOf(memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            // Under back pressure the digests are dropped, which is harmless because later ones and a sample follow.
            encoder.sendStateDigest(peer, lastSequence, digests, 0, count);
        }
    }

    void sendSample(final DirectBuffer buffer, final int index, final int length)
    {
        for (int peer = MemberSet.first(linked); peer != MemberSet.NOBODY; peer = MemberSet.next(linked, peer))
        {
            isSampleLost |= !samples.sendSample(peer, buffer, index, length);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.annotation.Internal;
import io.synod.client.AdminRequests.Positioned;
import io.synod.protocol.Proposal;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.SavedPosition;

/**
 * Saves the position of a named subscription at the leader, which replies where it is then. A position only moves
 * forward, so a request can be repeated. One thread; no sockets and no clock.
 */
@Internal
public final class PositionSaver
{
    /** In place of the next sequence: removes the name. */
    public static final long REMOVE = 0;

    private final ClientCore core;
    private SavedPosition saved;
    private long refusal;

    /** Takes the place of any other request of {@link ClientCore#admin}. */
    public PositionSaver(final ClientCore core)
    {
        this.core = core;
    }

    /** Saves the next command that a subscription needs, in place of a position that is not saved yet. */
    public void save(final String name, final long nextSequence)
    {
        refusal = 0;
        core.admin().ask(AdminRequests.LEADER, core.times.retryIntervalNs(),
            (leader, nonce) -> send(leader, nonce, name, nextSequence), Positioned.class, this::onReply);
    }

    private boolean send(final RequestOutbox leader, final long nonce, final String name, final long nextSequence)
    {
        if (!core.members.knowsPositions(core.members.newestLeader()))
        {
            // It would not even reply.
            refusal = Proposal.OLDER_MEMBER;
            core.admin().cancel();
        }
        return isWaiting() && leader.sendSavePosition(nonce, name, nextSequence);
    }

    private boolean onReply(final int memberId, final Positioned reply)
    {
        refusal = reply.result();
        if (refusal == 0)
        {
            saved = reply.position();
        }
        // A journal that is full now may have room later.
        return refusal == 0 || refusal == Proposal.SUBSCRIPTION_LIMIT || refusal == Proposal.OLDER_MEMBER ||
            refusal == Proposal.NOT_OWNER;
    }

    /** Whether a position waits to be saved. None is saved in a cluster that has replaced the one it belongs to. */
    public boolean isWaiting()
    {
        return core.admin().isWaiting() && !core.members.wasReplaced();
    }

    /** The next command that the subscription needs, as the leader has last said; 0 before that. */
    public long savedSequence()
    {
        return saved == null ? 0 : saved.nextSequence();
    }

    /** Why the leader has not saved the position: a code of {@link Proposal}, or 0. */
    public long refusal()
    {
        return refusal;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.annotation.Internal;
import io.synod.client.AdminRequests.Positioned;
import io.synod.protocol.Proposal;
import io.synod.session.NameReader;
import io.synod.transport.client.SavedPosition;

/**
 * Saves the position of a named subscription at the leader, which replies with the resulting position. A position only
 * moves forward, so retries are safe. Single-threaded, with no sockets and no clock.
 */
@Internal
public final class PositionSaver
{
    /** Passed to {@link #save} instead of a sequence, to remove the named subscription. */
    public static final long REMOVE = 0;

    private final ClientCore core;
    private NameReader reader;
    private SavedPosition saved;
    private long refusal;

    /** Creates a saver that states no filter. Its requests replace any other request of {@link ClientCore#admin}. */
    public PositionSaver(final ClientCore core)
    {
        this(core, NameReader.NONE);
    }

    /** Creates the saver of a reader. The leader refuses its positions if the name has another filter or reader. */
    public PositionSaver(final ClientCore core, final NameReader reader)
    {
        this.core = core;
        this.reader = reader;
    }

    /** Saves the next sequence that a subscription needs, replacing any position that is not yet saved. */
    public void save(final String name, final long nextSequence)
    {
        refusal = 0;
        core.admin().ask(AdminRequests.LEADER, core.times.retryIntervalNs(),
            (leader, nonce) -> isWaiting() && leader.sendSavePosition(nonce, name, nextSequence, reader),
            Positioned.class, (memberId, reply) -> onSaveReply(name, nextSequence, reply));
    }

    private boolean onSaveReply(final String name, final long nextSequence, final Positioned reply)
    {
        if (reply.result() == Proposal.OTHER_READER && reader.isNew())
        {
            // Only a reader that is alive can answer this, so a crashed one never takes the name from its successor.
            reader = reader.after(reply.position().readerId());
            save(name, nextSequence);
            return false;
        }
        return onReply(reply);
    }

    /** As {@link #save}, for a start that the log has not reached: a sequence, or a time if the sequence is 0. */
    public void saveStart(final String name, final long sequence, final long timeNs)
    {
        refusal = 0;
        core.admin().ask(AdminRequests.LEADER, core.times.retryIntervalNs(),
            (leader, nonce) -> isWaiting() && leader.sendSaveStart(nonce, name, sequence, timeNs),
            Positioned.class, (memberId, reply) -> onReply(reply));
    }

    private boolean onReply(final Positioned reply)
    {
        refusal = reply.result();
        if (refusal == 0)
        {
            saved = reply.position();
            reader = reader.established();
        }
        // These results end the request. Any other is retried: a full journal, for example, may have space later.
        return refusal == 0 || refusal == Proposal.SUBSCRIPTION_LIMIT || refusal == Proposal.NOT_OWNER ||
            refusal == Proposal.OTHER_FILTER || refusal == Proposal.OTHER_READER;
    }

    /** Whether a position is waiting to be saved. None is saved once the cluster has been replaced. */
    public boolean isWaiting()
    {
        return core.admin().isWaiting() && !core.members.wasReplaced();
    }

    /** The saved position, as the leader last reported it; 0 before the first reply. */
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

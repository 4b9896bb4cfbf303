// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.machine.VersionedPart;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerIdentity;
import io.synod.transport.VersionChannel;
import io.synod.transport.VersionInbox;

/** Answers a leader's polls with the versions of this member's code. Runs on the replica thread. */
public class VersionReplies implements VersionInbox
{
    /** The answer for a state machine that a member lacks, or that has no version. */
    static final Report UNVERSIONED = new Report(0, 0, true);

    final VersionChannel channel;
    final boolean isAutomatic;
    private final List<VersionedPart> parts;

    /** Creates the answers of a member without a state machine. */
    public VersionReplies(final PeerIdentity identity, final FrameSink sink)
    {
        this(identity, sink, List.of(), true);
    }

    VersionReplies(
        final PeerIdentity identity, final FrameSink sink, final List<VersionedPart> parts, final boolean isAutomatic)
    {
        channel = new VersionChannel(identity, sink);
        this.parts = parts;
        this.isAutomatic = isAutomatic;
    }

    /** Handles a frame for which {@link VersionChannel#takes} is true. */
    public final void onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        channel.onFrame(buffer, offset, length, this);
    }

    @Override
    public final void onVersionPoll(final int from, final Poll poll)
    {
        // Under back pressure the answer is dropped, and the leader asks again.
        channel.sendVersionReport(from, poll, parts.stream().filter(part -> part.key() == poll.key()).findAny()
            .filter(this::checkMayReport).map(part -> reportOf(part, from)).orElse(UNVERSIONED));
    }

    /** Whether this member is ready for the activation. Otherwise it answers as if it had no new code. */
    boolean checkMayReport(final VersionedPart part)
    {
        return true;
    }

    /** Whether a member that has sent a poll or an answer runs this release. */
    boolean isUpgraded(final int member)
    {
        return true;
    }

    final Report reportOf(final VersionedPart part, final int leader)
    {
        return new Report(part.supported(), hashFor(part, leader), isAutomatic);
    }

    /** The hash by which this member and another compare their code. */
    final long hashFor(final VersionedPart part, final int member)
    {
        return (isUpgraded(member) ? part.current() : part.previous()).hash();
    }

    @Override
    public void onVersionReport(final int from, final Poll poll, final Report report)
    {
        // This member sends no polls.
    }
}

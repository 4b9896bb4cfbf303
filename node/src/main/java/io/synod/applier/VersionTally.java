// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import io.synod.machine.VersionedPart;
import io.synod.protocol.MemberSet;
import io.synod.transport.VersionInbox.Report;

/** What a leader has learned about one state machine from its members' answers to its polls. */
final class VersionTally
{
    final VersionedPart part;

    /** Whether this leader has proposed the activation at its current ballot. */
    boolean isProposed;

    /** The members that have answered the current round, and those of them that have the leader's version. */
    private long answered;
    private long agreeing;

    /** The members whose last answer had other code, in any round of this ballot. */
    private long differing;

    /** The members that have answered the current round, and want an operator to activate. */
    private long manual;

    VersionTally(final VersionedPart part)
    {
        this.part = part;
    }

    void beginBallot()
    {
        isProposed = false;
        differing = MemberSet.EMPTY;
    }

    /** Forgets all agreement, because a member may have been rolled back since it answered. */
    void beginRound()
    {
        answered = MemberSet.EMPTY;
        agreeing = MemberSet.EMPTY;
        manual = MemberSet.EMPTY;
    }

    /** Counts an answer to the current round. Returns true if it newly shows the same version with another schema. */
    boolean onReport(final int from, final Report report, final long expectedHash)
    {
        final boolean isSameVersion = report.supported() == part.supported();
        final boolean agrees = isSameVersion && report.schemaHash() == expectedHash;
        final boolean isNews = isSameVersion && !agrees && !MemberSet.contains(differing, from);
        answered = MemberSet.with(answered, from);
        agreeing = agrees ? MemberSet.with(agreeing, from) : MemberSet.without(agreeing, from);
        differing = agrees ? MemberSet.without(differing, from) : MemberSet.with(differing, from);
        manual |= report.isAutomatic() ? MemberSet.EMPTY : MemberSet.of(from);
        return isNews;
    }

    boolean isOpen()
    {
        return !isProposed && part.isPending();
    }

    /** Those of the members that have not answered the current round. */
    long silent(final long members)
    {
        return members & ~answered;
    }

    boolean allAgree(final long members)
    {
        return (members & ~agreeing) == MemberSet.EMPTY;
    }

    boolean majorityAgrees(final long voters)
    {
        return MemberSet.size(voters & agreeing) > MemberSet.size(voters) / 2;
    }

    boolean anyDiffers(final long members)
    {
        return (members & differing) != MemberSet.EMPTY;
    }

    boolean anyIsManual()
    {
        return manual != MemberSet.EMPTY;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import org.agrona.DirectBuffer;

import io.synod.transport.Admissions;
import io.synod.transport.HelloInbox;

/** A member's startup phase, which lasts until it knows the membership and may participate. */
public interface StartupPhase extends HelloInbox, Admissions
{
    /** Sends the messages that are due. */
    int work(long nowNs);

    /** Whether the membership is known, so that this member may participate. */
    boolean isFormed();

    /** The set of members that have not been heard from yet. */
    long missing();

    /** Called when a member of a running cluster sends protocol messages to this member. */
    default void onNeighbour(final int from)
    {
        // Ignored by default, because hellos and admissions carry more information.
    }

    @Override
    default void onAdmission(final int from, final long fromSlot, final long formation, final DirectBuffer description)
    {
        // Only matters to a member that may have to ask to join.
    }

    @Override
    default void onApplication(final int from, final long digest, final String address, final boolean autoReplace)
    {
        // Only a member that participates can admit others.
    }

    /** The members, once {@link #isFormed} is true. */
    KnownMembers members();
}

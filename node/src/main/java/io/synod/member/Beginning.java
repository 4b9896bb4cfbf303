// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import org.agrona.DirectBuffer;

import io.synod.transport.Greetings;

/** What a member does until it knows the members of its cluster, and may take part. */
interface Beginning extends Greetings
{
    /** Sends what is due. */
    int work(long nowNs);

    /** Whether the members are known: then this member takes part. */
    boolean isFormed();

    /** Members that have not been heard yet. */
    long missing();

    /** A member of a running cluster takes this one for a member of it. */
    default void onNeighbour(final int from)
    {
        // Hellos and admissions tell more.
    }

    /** A member of a running cluster says who its members are. */
    default void onAdmission(final int from, final long fromSlot, final long formation, final DirectBuffer description)
    {
        // Only a member that may have to ask for its place needs to know.
    }

    /** The members, once {@link #isFormed} holds. */
    KnownMembers members();
}

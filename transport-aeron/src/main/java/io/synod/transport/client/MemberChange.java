// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/** A change to one member. The ordinal is the wire encoding. */
public enum MemberChange
{
    /** Admits the node that is asking to join with this id, as a learner. It replaces any member that has the id. */
    ADMIT,
    /** Promotes a learner to a voter. The learner must have caught up. */
    PROMOTE,
    /** Makes a voter a learner. */
    DEMOTE,
    /** Removes the member, which then stops. */
    REMOVE,
    /** Transfers leadership to the member. */
    TRANSFER,
    /** Changes the member's election priority. Lower numbers are preferred as leader. */
    PRIORITY,
    /** Like {@link #ADMIT}, but the member remains a learner even if it replaces a voter. */
    ADMIT_LEARNER;

    private static final MemberChange[] ALL = values();

    /** Returns the change with the given wire code, or null if there is none. */
    public static MemberChange of(final int code)
    {
        return code < 0 || code >= ALL.length ? null : ALL[code];
    }
}

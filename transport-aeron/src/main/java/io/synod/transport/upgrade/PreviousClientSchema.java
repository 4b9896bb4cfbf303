// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.upgrade;

/**
 * The client schema of 1.1.0, which has no field for some things, and gives other fields a second meaning instead. The
 * encoders and adapters translate with this class, {@link PreviousBackupIds} and {@link PreviousStarts}.
 */
public final class PreviousClientSchema
{
    public static final int VERSION = 6;

    /** In a FeedState: the next command is damaged. In any other message, the code means the connection limit. */
    public static final int DAMAGED_FEED = 1;

    /** In a SessionClosed: the owner has closed the session, or the leader, because an atomic append is too long. */
    public static final int CLOSED_OR_TOO_LONG = 1;

    private PreviousClientSchema()
    {
    }

    /** Whether a frame, a client or a member with this version is of 1.1.0. */
    public static boolean is(final int version)
    {
        return version == VERSION;
    }

    /** A leader of 1.1.0 takes subjects, and offers a wide window, only once it has heard all members. */
    public static boolean takesSubjects(final int version, final int wideWindow)
    {
        return !is(version) || wideWindow > 0;
    }

    /** Whether the nonce of a MachineAnswer is a session id, to which a member without a state machine responds. */
    public static boolean isSession(final int version, final long nonce)
    {
        return is(version) && nonce > 0;
    }

    /** Whether the end of a session means that an atomic append is too long, unless its client has asked for it. */
    public static boolean mayMeanTooLong(final int version, final int reason)
    {
        return is(version) && reason == CLOSED_OR_TOO_LONG;
    }
}

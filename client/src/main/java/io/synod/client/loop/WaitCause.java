// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.StringJoiner;

import io.synod.Appender;
import io.synod.SynodException;
import io.synod.client.Members;
import io.synod.failure.Reason;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.ClientVersions;

/**
 * Why a connection makes no progress.
 *
 * @param text describes the cause, and what the user should do.
 */
public record WaitCause(Reason reason, String text)
{
    /** The connection has no known problem. */
    public static final WaitCause NONE = new WaitCause(Reason.TIMED_OUT,
        "the leader has not responded yet. It may be busy, or it may have failed a moment ago. Allow time for an " +
        "election, and run 'synod doctor' if this persists");

    static final WaitCause NO_LEADER = new WaitCause(Reason.NO_LEADER,
        "there is no leader that this client and a majority of the members can reach. Start the members that are " +
        "down; 'synod doctor' lists them");

    static final WaitCause NO_REPLICA = new WaitCause(Reason.NO_LEADER,
        "no replica of the log responds, although a node can be reached. Start the members that are down; " +
        "'synod doctor' lists them");

    static final WaitCause NO_COMMANDS = new WaitCause(Reason.TIMED_OUT,
        "commands are waiting, but do not arrive. The members that have them may be down, overloaded or waiting for " +
        "their disks, or the network may be dropping long datagrams or be full of other traffic. Run 'synod doctor'");

    /** The cause of the obstacle {@link Appender#UNSUPPORTED}. */
    public static final WaitCause OUTDATED_MEMBERS = new WaitCause(Reason.UNSUPPORTED,
        "the members run a release before " + ClientVersions.OLDEST_RELEASE + ", which this client cannot use. " +
        "Upgrade them to " + ClientVersions.OLDEST_RELEASE + " first, one at a time; 'synod status' lists them");

    /** No member has responded, and the reason is not known yet. */
    public static final WaitCause CONNECTING = new WaitCause(Reason.UNREACHABLE,
        "no member has responded yet. Allow more time, or run 'synod doctor'");

    /** Whether the client knows of a problem, so that waiting a little longer is unlikely to help. */
    public boolean isObstacle()
    {
        return !equals(NONE) && !equals(CONNECTING);
    }

    static WaitCause ofStuckMachines(final Members members)
    {
        final StringJoiner stuck = new StringJoiner(", ", "the state machine is stuck on ", "");
        final long all = members.stuck();
        for (int id = MemberSet.first(all); id != MemberSet.NOBODY; id = MemberSet.next(all, id))
        {
            stuck.add("member " + id + " in " + members.stuckMethodOf(id).javaName());
        }
        return new WaitCause(
            Reason.TIMED_OUT, stuck + ". No other member has taken over; 'synod doctor' shows where the call waits");
    }

    /** The cause for a code of {@link Appender}. */
    public static WaitCause of(final long obstacle)
    {
        if (obstacle == Appender.UNSUPPORTED)
        {
            return OUTDATED_MEMBERS;
        }
        final SynodException described = SynodException.of(obstacle);
        return new WaitCause(described.reason(), described.getMessage());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.exhaustive;

import io.synod.port.Inbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;
import io.synod.testkit.Copies;

/**
 * A message that was sent, and may arrive any number of times from then on. {@code first} is its number after the
 * ballot: chainFrom, fromSlot, acceptedThrough, expectedSlot or promisedBallot; {@code third} is decidedThrough. Entry,
 * part and heartbeat are null if it has none.
 */
record Message(
    Kind kind,
    int from,
    int to,
    long ballot,
    long first,
    long second,
    long third,
    Entry entry,
    PromisePart part,
    Heartbeat heartbeat)
{
    /** As the methods of {@link Inbox}. */
    enum Kind
    {
        PREPARE,
        PROMISE,
        ACCEPT,
        RE_ACCEPT,
        ACCEPTED,
        LEADER_VOTE,
        GAP,
        NACK,
        HEARTBEAT,
        FETCH,
        FILL,
        HAND_OVER
    }

    /** Reaches its receiver, which may scribble on what it gets: so it gets a copy. */
    void deliver(final Inbox inbox)
    {
        switch (kind)
        {
            case PREPARE -> inbox.onPrepare(from, ballot, first);
            case PROMISE -> inbox.onPromise(from, ballot, part);
            case ACCEPT -> inbox.onAccept(from, ballot, first, second, third, Copies.of(entry));
            case RE_ACCEPT -> inbox.onReAccept(from, ballot, first, second, third, Copies.of(entry).noBody());
            case ACCEPTED -> inbox.onAccepted(from, ballot, first);
            case LEADER_VOTE -> inbox.onLeaderVote(from, ballot, first);
            case GAP -> inbox.onGap(from, ballot, first, second != 0);
            case NACK -> inbox.onNack(from, ballot, first);
            case HEARTBEAT -> inbox.onHeartbeat(from, heartbeat);
            case FETCH -> inbox.onFetch(from, first, second);
            case FILL -> inbox.onFill(from, third, Copies.of(entry));
            case HAND_OVER -> inbox.onHandOver(from, ballot, first != 0);
            default -> throw new AssertionError(kind);
        }
    }

    @Override
    public String toString()
    {
        final String head = kind + " " + Ballot.toString(ballot) + " from " + from;
        return switch (kind)
        {
            case PREPARE -> head + " fromSlot " + first;
            case PROMISE -> head + " chain " + Ballot.toString(part.chainBallot()) + " [" + part.chainFrom() + ", " +
                part.acceptedThrough() + "] decided " + part.decidedThrough() + " headers " + part.count();
            case ACCEPT, RE_ACCEPT -> head + " chainFrom " + first + " recoveryEnd " + second + " decided " + third +
                " " +
                entry;
            case ACCEPTED, LEADER_VOTE -> head + " through " + first;
            case GAP -> head + " expects " + first;
            case NACK -> head + " promised " + Ballot.toString(first);
            case HEARTBEAT -> kind + " from " + from + " promised " + Ballot.toString(heartbeat.promisedBallot()) +
                " follows " + Ballot.toString(heartbeat.leaderBallot()) + " decided " + heartbeat.decidedThrough();
            case FETCH -> kind + " from " + from + " [" + first + ", " + second + ")";
            case FILL -> kind + " from " + from + " decided " + third + " " + entry;
            case HAND_OVER -> head;
        };
    }
}

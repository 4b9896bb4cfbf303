// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Proposal;
import io.synod.replica.Replica;
import io.synod.session.Claimant;
import io.synod.session.NameReader;
import io.synod.session.SavedPositions;
import io.synod.transport.client.SavedPosition;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** Saves and reports the positions of named subscriptions. */
record PositionReplies(Replica replica, MemberServices services)
{
    /** Proposes a position. Returns the slot of the entry, or a code of {@link Proposal}. */
    long propose(final String name, final long nextSequence, final NameReader reader, final Claimant claimant)
    {
        final DirectBuffer nameBytes = bytes(name);
        // A leader of 1.1.0 would let a new reader start without recording it, and the next leader would refuse that.
        final int i = replica.positions().find(nameBytes, 0, name.length());
        final boolean isFenced = reader.id() != NameReader.NO_ID && (services.allowsRefusals() ||
            i != SavedPositions.NOT_FOUND && replica.positions().readerId(i) != NameReader.NO_ID);
        return audited(name, claimant, replica.savePosition(
            nameBytes, 0, nameBytes.capacity(), nextSequence, isFenced ? reader : reader.withoutId(), claimant));
    }

    /** As {@link #propose}, for a start that the log has not reached. */
    long proposeStart(final String name, final long sequence, final long timeNs, final Claimant claimant)
    {
        return audited(name, claimant, replica.saveStart(bytes(name), sequence, timeNs, claimant));
    }

    private long audited(final String name, final Claimant claimant, final long result)
    {
        if (result == Proposal.NOT_OWNER)
        {
            final String owner = replica.positions().owner(replica.positions().find(bytes(name), 0, name.length()));
            services.onRefused("refused to " + claimant.name() + ": subscription '" + name + "' " +
                (owner.isEmpty() ? "has no owner, so only an administrator may remove it" : "belongs to " + owner));
        }
        return result;
    }

    /** Proposes another owner. Returns the slot of the entry, or a code of {@link Proposal}. */
    long assign(final String name, final String owner)
    {
        return replica.assignSubscription(bytes(name), 0, name.length(), owner);
    }

    /** Sends a subscription's position, or why it was not saved. A refused reader also learns who has the name. */
    boolean send(final Connection connection, final long nonce, final String name, final long result)
    {
        if (result < 0 && result != Proposal.OTHER_READER)
        {
            return connection.answers.sendSavedPosition(nonce, SavedPosition.NONE, result);
        }
        final DirectBuffer nameBytes = bytes(name);
        return connection.answers.sendSavedPosition(
            nonce, position(name, replica.positions().find(nameBytes, 0, nameBytes.capacity())), Math.min(result, 0));
    }

    /** Sends the position of the subscription whose name follows {@code after} in ascending order. */
    void sendNext(final Connection connection, final long nonce, final String after)
    {
        final int i = replica.positions().findNext(bytes(after));
        if (i == SavedPositions.NOT_FOUND)
        {
            connection.answers.sendSavedPosition(nonce, SavedPosition.NONE, 0);
            return;
        }
        final DirectBuffer name = replica.positions().name(i);
        connection.answers.sendSavedPosition(
            nonce, position(name.getStringWithoutLengthAscii(0, name.capacity()), i), 0);
    }

    /** The decided position of a named subscription; 0 if it has none. */
    long nextSequence(final String name)
    {
        return position(name, replica.positions().find(bytes(name), 0, name.length())).nextSequence();
    }

    private SavedPosition position(final String name, final int i)
    {
        final SavedPositions positions = replica.positions();
        final boolean isThere = i != SavedPositions.NOT_FOUND;
        return new SavedPosition(name, isThere ? positions.nextSequence(i) : 0, isThere ? positions.timeNs(i) : 0,
            replica.timeNs(), replica.decidedSequence(), isThere ? positions.readerId(i) : NameReader.NO_ID);
    }

    private static UnsafeBuffer bytes(final String name)
    {
        return new UnsafeBuffer(name.getBytes(US_ASCII));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;

/** A transaction that holds locks on what it has read and will write in this partition. */
final class Prepared
{
    final Stamp id;
    final Stamp ticket;
    final int coordinator;
    final long sinceNs;
    final TxnPart part;
    final Footprint footprint;
    /** The other partitions that were asked to prepare; empty unless this one coordinates. */
    final List<Integer> participants = new ArrayList<>();
    /** The participants that have not voted yet. */
    final Set<Integer> awaited = new LinkedHashSet<>();
    /**
     * The partition's log position and revision when the transaction was prepared. Only the {@link CommitTrail} uses
     * them, and the state machine's snapshots omit them.
     */
    long preparedAt;
    long revisionBefore;

    Prepared(final Stamp id, final Stamp ticket, final int coordinator, final long sinceNs, final TxnPart part)
    {
        this.id = id;
        this.ticket = ticket;
        this.coordinator = coordinator;
        this.sinceNs = sinceNs;
        this.part = part;
        footprint = part.footprint();
    }

    /** Returns the partitions that must act before the locks are released. */
    List<Integer> waitsFor()
    {
        return participants.isEmpty() ? List.of(coordinator) : List.copyOf(awaited);
    }

    void write(final FieldWriter out)
    {
        id.write(out);
        ticket.write(out);
        part.write(out.writeInt(coordinator).writeLong(sinceNs));
        out.writeAll(participants, (number, to) -> to.writeInt(number))
            .writeAll(awaited, (number, to) -> to.writeInt(number));
    }

    static Prepared read(final FieldReader in)
    {
        final Prepared txn =
            new Prepared(Stamp.read(in), Stamp.read(in), in.readInt(), in.readLong(), TxnPart.read(in));
        txn.participants.addAll(in.readAll(FieldReader::readInt));
        txn.awaited.addAll(in.readAll(FieldReader::readInt));
        return txn;
    }
}

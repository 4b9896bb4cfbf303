// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Wire;

/** A decoded {@link Wire#COMMIT} command, with which a client asks the coordinator to commit a transaction. */
record CommitRequest(Stamp id, Stamp ticket, List<Stamp> seen, List<TxnPart> parts)
{
    static CommitRequest read(final FieldReader in)
    {
        return new CommitRequest(Stamp.read(in), Stamp.read(in), in.readAll(Stamp::read), in.readAll(TxnPart::read));
    }

    /** Reads a request, and checks that this partition can coordinate it. */
    static CommitRequest read(final FieldReader in, final Siblings siblings)
    {
        final CommitRequest request = read(in);
        in.end();
        FieldReader.require(!request.parts.isEmpty() && request.own().partition() == siblings.self,
            "the first part of a transaction is not the coordinator's");
        int before = Wire.NOBODY;
        for (final TxnPart part : request.others())
        {
            FieldReader.require(part.partition() > before && siblings.canReach(part.partition()),
                "the parts of a transaction are not in order");
            before = part.partition();
        }
        return request;
    }

    TxnPart own()
    {
        return parts.get(0);
    }

    List<TxnPart> others()
    {
        return parts.subList(1, parts.size());
    }
}

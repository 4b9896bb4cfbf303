// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

import io.synod.LogSurvivors.State;

/** Encodes and decodes the requests, updates and records of a {@link Recovery}, for the {@link CatalogCodec}. */
public final class RecoveryCodec
{
    private static final int EXAMINE = 1;
    private static final int RECOVER = 2;
    private static final int AWAIT = 3;

    private static final int RESPOND = 1;
    private static final int CONCLUDE = 2;
    private static final int STALL = 3;

    /** A state is encoded as its index in this list. */
    private static final List<State> STATES = List.of(State.RUNNING, State.STOPPED, State.DAMAGED, State.EMPTY);

    private RecoveryCodec()
    {
    }

    static void writeRequest(final DataOutput out, final Request.OfRecovery request) throws IOException
    {
        out.writeUTF(request.name());
        if (request instanceof Request.Recover recover)
        {
            out.writeByte(RECOVER);
            out.writeLong(recover.round());
            out.writeByte(recover.survivor());
            out.writeLong(recover.token());
        }
        else if (request instanceof Request.Await await)
        {
            out.writeByte(AWAIT);
            out.writeBoolean(await.isForOrder());
        }
        else
        {
            out.writeByte(EXAMINE);
        }
    }

    static Request readRequest(final DataInput in) throws IOException
    {
        final String name = LogNames.check(in.readUTF());
        return switch (in.readByte())
        {
            case EXAMINE -> new Request.Examine(name);
            case RECOVER -> new Request.Recover(name, in.readLong(), CatalogCodec.readNode(in), in.readLong());
            case AWAIT -> new Request.Await(name, in.readBoolean());
            default -> throw new IOException("unknown request");
        };
    }

    static void writeUpdate(final DataOutput out, final Update.OfRecovery update) throws IOException
    {
        out.writeInt(update.id());
        if (update instanceof Update.Respond respond)
        {
            out.writeByte(RESPOND);
            out.writeLong(respond.round());
            writeFinding(out, respond.finding());
        }
        else if (update instanceof Update.Stall stall)
        {
            out.writeByte(STALL);
            out.writeInt(stall.firstEpoch());
            out.writeUTF(stall.cause());
        }
        else
        {
            out.writeByte(CONCLUDE);
            out.writeLong(((Update.Conclude)update).round());
        }
    }

    static Update readUpdate(final DataInput in) throws IOException
    {
        final int id = in.readInt();
        return switch (in.readByte())
        {
            case RESPOND -> new Update.Respond(id, in.readLong(), readFinding(in));
            case CONCLUDE -> new Update.Conclude(id, in.readLong());
            case STALL -> new Update.Stall(id, in.readInt(), in.readUTF());
            default -> throw new IOException("unknown update");
        };
    }

    public static void write(final DataOutput out, final Recovery recovery) throws IOException
    {
        out.writeLong(recovery.inquiry().round());
        out.writeInt(recovery.inquiry().epoch());
        out.writeBoolean(recovery.inquiry().isOpen());
        CatalogCodec.writeList(out, recovery.inquiry().findings(), RecoveryCodec::writeFinding);
        out.writeLong(recovery.order().token());
        out.writeByte(recovery.order().survivor());
        out.writeInt(recovery.order().firstEpoch());
        out.writeUTF(recovery.order().failure());
    }

    public static Recovery read(final DataInput in) throws IOException
    {
        return new Recovery(
            new Recovery.Inquiry(
                in.readLong(), in.readInt(), in.readBoolean(), CatalogCodec.readList(in, RecoveryCodec::readFinding)),
            new Recovery.Order(in.readLong(), in.readByte(), in.readInt(), in.readUTF()));
    }

    private static void writeFinding(final DataOutput out, final ReplicaReport finding) throws IOException
    {
        out.writeByte(finding.node());
        out.writeByte(STATES.indexOf(finding.state()));
        CatalogCodec.writeMembership(out, finding.membership());
        out.writeLong(finding.heard());
        out.writeLong(finding.contents().chainBallot());
        out.writeLong(finding.contents().lastSequence());
        out.writeLong(finding.contents().certainSequence());
        out.writeUTF(finding.problem());
    }

    private static ReplicaReport readFinding(final DataInput in) throws IOException
    {
        final int node = CatalogCodec.readNode(in);
        final int state = in.readUnsignedByte();
        if (state >= STATES.size())
        {
            throw new IOException("unknown state of a replica");
        }
        return new ReplicaReport(node, STATES.get(state), CatalogCodec.readMembership(in), in.readLong(),
            new ReplicaReport.Contents(in.readLong(), in.readLong(), in.readLong()), in.readUTF());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import io.synod.LogOptions;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.transport.keys.Grants;

/** Encodes the catalog's requests, answers and entries. Commands are stored, so their encoding never changes. */
public final class CatalogCodec
{
    // The codes 8 and 25 are taken by UpgradeQueries.
    private static final int CREATE = 1;
    private static final int DROP = 2;
    private static final int UPDATES = 3;
    private static final int FIND = 4;
    private static final int PAGE = 5;
    private static final int DROPPED = 6;
    private static final int REFUSED = 7;
    private static final int VISIBLE_PAGE = 20;
    private static final int ALTER = 9;
    private static final int RECOVERY = 24;

    private static final int PLACE = 1;
    private static final int REPORT = 2;
    private static final int APPLY = 3;
    private static final int FAIL = 4;
    private static final int DRAIN = 5;
    private static final int LOCATE = 6;
    private static final int RESTORED = 16;
    private static final int OF_RECOVERY = 24;

    @FunctionalInterface
    public interface Writer<T>
    {
        void write(DataOutput out, T value) throws IOException;
    }

    @FunctionalInterface
    public interface Reader<T>
    {
        T read(DataInput in) throws IOException;
    }

    private CatalogCodec()
    {
    }

    public static byte[] encode(final Request request)
    {
        return bytesOf(request, CatalogCodec::writeRequest);
    }

    public static byte[] encode(final Answer answer)
    {
        return bytesOf(answer, CatalogCodec::writeAnswer);
    }

    /** Returns null if the bytes are not a request. */
    public static Request decodeRequest(final byte[] bytes)
    {
        try
        {
            final DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            final Request request = readRequest(in);
            return in.available() == 0 ? request : null;
        }
        catch (final IOException | IllegalArgumentException | ConfigException ex)
        {
            return null;
        }
    }

    public static Answer decodeAnswer(final byte[] bytes)
    {
        try
        {
            final DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            final int code = in.readUnsignedByte();
            final Status status = code < Status.values().length ? Status.values()[code] : Status.MALFORMED;
            return new Answer(status, in.readLong(), in.readUTF(),
                readList(in, CatalogCodec::readEntry), readList(in, DataInput::readInt),
                in.available() == 0 ? Recovery.NONE : RecoveryCodec.read(in));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("the catalog's response cannot be decoded", ex);
        }
    }

    public static <T> byte[] bytesOf(final T value, final Writer<T> writer)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try
        {
            writer.write(new DataOutputStream(bytes), value);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return bytes.toByteArray();
    }

    private static void writeAnswer(final DataOutput out, final Answer answer) throws IOException
    {
        out.writeByte(answer.status().ordinal());
        out.writeLong(answer.revision());
        out.writeUTF(answer.text());
        writeList(out, answer.entries(), CatalogCodec::writeEntry);
        writeList(out, answer.ids(), DataOutput::writeInt);
        if (!answer.recovery().equals(Recovery.NONE))
        {
            RecoveryCodec.write(out, answer.recovery());
        }
    }

    private static void writeRequest(final DataOutput out, final Request request) throws IOException
    {
        if (request instanceof Request.Create create)
        {
            out.writeByte(CREATE);
            out.writeUTF(create.name());
            out.writeUTF(create.options().toString());
            out.writeLong(create.token());
        }
        else if (request instanceof Request.Drop drop)
        {
            out.writeByte(DROP);
            out.writeUTF(drop.name());
            out.writeLong(drop.token());
        }
        else if (request instanceof Request.Alter alter)
        {
            out.writeByte(ALTER);
            out.writeUTF(alter.name());
            out.writeLong(alter.token());
            out.writeLong(alter.revision());
            out.writeUTF(alter.options().toString());
        }
        else if (request instanceof Request.OfRecovery ofRecovery)
        {
            out.writeByte(RECOVERY);
            RecoveryCodec.writeRequest(out, ofRecovery);
        }
        else if (request instanceof Request.Updates updates)
        {
            out.writeByte(UPDATES);
            writeList(out, updates.updates(), CatalogCodec::writeUpdate);
        }
        else
        {
            writeQuery(out, request);
        }
    }

    private static void writeQuery(final DataOutput out, final Request request) throws IOException
    {
        if (request instanceof Request.Find find)
        {
            out.writeByte(FIND);
            out.writeUTF(find.name());
            out.writeBoolean(find.awaitsCreation());
        }
        else if (request instanceof Request.Page page)
        {
            out.writeByte(PAGE);
            out.writeUTF(page.prefix());
            out.writeUTF(page.after());
        }
        else if (request instanceof Request.VisiblePage visible)
        {
            out.writeByte(VISIBLE_PAGE);
            out.writeUTF(visible.page().prefix());
            out.writeUTF(visible.page().after());
            out.writeUTF(visible.grants().toString());
        }
        else if (request instanceof Request.Dropped dropped)
        {
            out.writeByte(DROPPED);
            writeList(out, dropped.ids(), DataOutput::writeInt);
        }
        else
        {
            out.writeByte(REFUSED);
            out.writeUTF(((Request.Refused)request).cause());
        }
    }

    private static Request readRequest(final DataInput in) throws IOException
    {
        return switch (in.readByte())
        {
            case CREATE -> new Request.Create(
                LogNames.check(in.readUTF()), LogOptions.parse(in.readUTF()), in.readLong());
            case DROP -> new Request.Drop(LogNames.check(in.readUTF()), in.readLong());
            case ALTER -> new Request.Alter(
                LogNames.check(in.readUTF()), in.readLong(), in.readLong(), LogOptions.parse(in.readUTF()));
            case RECOVERY -> RecoveryCodec.readRequest(in);
            case UPDATES -> new Request.Updates(readList(in, CatalogCodec::readUpdate));
            case FIND -> new Request.Find(LogNames.check(in.readUTF()), in.readBoolean());
            case PAGE -> new Request.Page(in.readUTF(), in.readUTF());
            case DROPPED -> new Request.Dropped(readList(in, DataInput::readInt));
            case VISIBLE_PAGE ->
                new Request.VisiblePage(new Request.Page(in.readUTF(), in.readUTF()), Grants.parse(in.readUTF()));
            case REFUSED -> new Request.Refused(in.readUTF());
            default -> throw new IOException("unknown request");
        };
    }

    private static void writeUpdate(final DataOutput out, final Update update) throws IOException
    {
        if (update instanceof Update.Place place)
        {
            out.writeByte(PLACE);
            out.writeInt(place.id());
            out.writeLong(place.revision());
            writePlacement(out, place.placement());
        }
        else if (update instanceof Update.Report report)
        {
            out.writeByte(REPORT);
            out.writeInt(report.id());
            writeMembership(out, report.membership());
        }
        else if (update instanceof Update.Apply apply)
        {
            out.writeByte(APPLY);
            out.writeInt(apply.id());
            out.writeByte(apply.node());
            out.writeBoolean(apply.isAbsent());
            out.writeBoolean(apply.isApplying());
        }
        else if (update instanceof Update.Restored restored)
        {
            out.writeByte(RESTORED);
            out.writeInt(restored.id());
            out.writeUTF(restored.name());
            out.writeUTF(restored.options().toString());
            writePlacement(out, restored.placement());
        }
        else if (update instanceof Update.Locate locate)
        {
            out.writeByte(LOCATE);
            writeLocate(out, locate);
        }
        else if (update instanceof Update.OfRecovery ofRecovery)
        {
            out.writeByte(OF_RECOVERY);
            RecoveryCodec.writeUpdate(out, ofRecovery);
        }
        else if (update instanceof Update.Fail fail)
        {
            out.writeByte(FAIL);
            out.writeInt(fail.id());
            out.writeUTF(fail.cause());
        }
        else
        {
            out.writeByte(DRAIN);
            out.writeByte(((Update.Drain)update).node());
            out.writeBoolean(((Update.Drain)update).isDraining());
            out.writeLong(((Update.Drain)update).revision());
            out.writeInt(((Update.Drain)update).epoch());
        }
    }

    private static Update readUpdate(final DataInput in) throws IOException
    {
        return switch (in.readByte())
        {
            case PLACE -> new Update.Place(in.readInt(), in.readLong(), readPlacement(in));
            case REPORT -> new Update.Report(in.readInt(), readMembership(in));
            case APPLY -> new Update.Apply(in.readInt(), readNode(in), in.readBoolean(), in.readBoolean());
            case RESTORED ->
                new Update.Restored(in.readInt(), in.readUTF(), LogOptions.parse(in.readUTF()), readPlacement(in));
            case LOCATE -> readLocate(in);
            case OF_RECOVERY -> RecoveryCodec.readUpdate(in);
            case FAIL -> new Update.Fail(in.readInt(), in.readUTF());
            case DRAIN -> new Update.Drain(readNode(in), in.readBoolean(), in.readLong(), in.readInt());
            default -> throw new IOException("unknown update");
        };
    }

    public static void writeLocate(final DataOutput out, final Update.Locate locate) throws IOException
    {
        out.writeByte(locate.node());
        out.writeUTF(locate.site().zone());
        out.writeByte(locate.site().priority());
    }

    public static Update.Locate readLocate(final DataInput in) throws IOException
    {
        return new Update.Locate(readNode(in), new Site(in.readUTF(), in.readUnsignedByte()));
    }

    public static void writeEntry(final DataOutput out, final CatalogEntry entry) throws IOException
    {
        out.writeInt(entry.id());
        out.writeUTF(entry.name());
        out.writeUTF(entry.options().toString());
        out.writeLong(entry.token());
        out.writeLong(entry.revision());
        writePlacement(out, entry.wanted());
        writeMembership(out, entry.actual());
        out.writeLong(entry.absent());
        out.writeLong(entry.applicants());
    }

    public static CatalogEntry readEntry(final DataInput in) throws IOException
    {
        return new CatalogEntry(in.readInt(), in.readUTF(), LogOptions.parse(in.readUTF()), in.readLong(),
            in.readLong(), readPlacement(in), readMembership(in), in.readLong(), in.readLong());
    }

    private static void writePlacement(final DataOutput out, final Placement placement) throws IOException
    {
        out.writeLong(placement.voters());
        out.writeLong(placement.learners());
        out.writeByte(placement.leader());
    }

    private static Placement readPlacement(final DataInput in) throws IOException
    {
        final Placement placement = new Placement(in.readLong(), in.readLong(), in.readByte());
        if (placement.leader() != MemberSet.NOBODY && !MemberSet.contains(placement.voters(), placement.leader()))
        {
            throw new IOException("the leader is not a voter");
        }
        return placement;
    }

    static void writeMembership(final DataOutput out, final LogMembership membership) throws IOException
    {
        out.writeInt(membership.epoch());
        out.writeLong(membership.voters());
        out.writeLong(membership.learners());
    }

    static LogMembership readMembership(final DataInput in) throws IOException
    {
        return new LogMembership(in.readInt(), in.readLong(), in.readLong());
    }

    static int readNode(final DataInput in) throws IOException
    {
        final int node = in.readUnsignedByte();
        if (node > Ballot.MAX_MEMBER_ID)
        {
            throw new IOException("no member has the id " + node);
        }
        return node;
    }

    public static <T> void writeList(final DataOutput out, final Collection<T> values, final Writer<T> writer)
        throws IOException
    {
        out.writeInt(values.size());
        for (final T value : values)
        {
            writer.write(out, value);
        }
    }

    public static <T> List<T> readList(final DataInput in, final Reader<T> reader) throws IOException
    {
        final List<T> values = new ArrayList<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--)
        {
            values.add(reader.read(in));
        }
        return values;
    }

    public static <K, V> void writeMap(
        final DataOutput out, final Map<K, V> map, final Writer<K> keys, final Writer<V> values) throws IOException
    {
        out.writeInt(map.size());
        for (final Map.Entry<K, V> entry : map.entrySet())
        {
            keys.write(out, entry.getKey());
            values.write(out, entry.getValue());
        }
    }

    /** Replaces the contents of {@code map}. */
    public static <K, V> void readMap(
        final DataInput in, final Map<K, V> map, final Reader<K> keys, final Reader<V> values) throws IOException
    {
        map.clear();
        for (int remaining = in.readInt(); remaining > 0; remaining--)
        {
            map.put(keys.read(in), values.read(in));
        }
    }
}

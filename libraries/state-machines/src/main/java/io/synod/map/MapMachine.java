// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/**
 * The state machine that implements a {@link LargeMap}. Run it on every member:
 * <pre>{@code
 * SynodNode.builder(memberId, members, directory).stateMachine(new MapMachine()).start();
 * }</pre>
 * It stores its entries off the heap in a Chronicle Map. Members need this additional dependency; clients do not:
 * <pre>{@code
 * <dependency>
 *     <groupId>net.openhft</groupId>
 *     <artifactId>chronicle-map</artifactId>
 *     <version>2026.1</version>
 *     <exclusions>
 *         <exclusion>
 *             <groupId>net.openhft</groupId>
 *             <artifactId>chronicle-analytics</artifactId>
 *         </exclusion>
 *     </exclusions>
 * </dependency>
 * }</pre>
 * The exclusion removes Chronicle's telemetry. Creating the first map takes a few seconds, because Chronicle Map
 * compiles classes. Members need a JDK for that, and these flags in addition to Synod's:
 * <pre>
 * --add-opens java.base/java.lang=ALL-UNNAMED
 * --add-opens java.base/java.lang.reflect=ALL-UNNAMED
 * --add-opens java.base/jdk.internal.ref=ALL-UNNAMED
 * --add-opens java.base/sun.nio.ch=ALL-UNNAMED
 * --add-opens jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
 * </pre>
 * Memory is allocated as the map grows, up to a limit of 1 GiB, which {@link LargeMap#resize} changes.
 */
public final class MapMachine implements ReplicatedStateMachine, AutoCloseable
{
    /** The overhead in bytes that is counted for each entry, in addition to its key and value. */
    public static final int ENTRY_COST = 32;
    /** The size limit of a new map, in bytes. */
    static final long FIRST_LIMIT = 1L << 30;
    private static final long PRIME = 0x9E3779B97F4A7C15L;

    private final UnsafeBuffer answer = new UnsafeBuffer(0, 0);
    private Table table;
    /** The size limit. It is replicated state: with different limits, members would refuse different commands. */
    private long limit;
    private long entries;
    private long bytes;
    /** The sum of the hashes of all entries. */
    private long hashes;

    /** Creates an empty map. */
    public MapMachine()
    {
        this(FIRST_LIMIT);
    }

    MapMachine(final long limit)
    {
        ChroniclePrerequisites.check();
        this.limit = limit;
        table = Table.forLimit(limit);
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final ByteBuffer in = copyOf(command.buffer(), command.offset(), command.length());
        try
        {
            reply(apply(in), reply);
        }
        catch (final BufferUnderflowException ex)
        {
            reply(malformed(), reply);
        }
    }

    private static ByteBuffer copyOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        return ByteBuffer.wrap(copy);
    }

    private void reply(final byte[] bytesOfAnswer, final Reply reply)
    {
        answer.wrap(bytesOfAnswer);
        reply.reply(answer, 0, bytesOfAnswer.length);
    }

    private static byte[] malformed()
    {
        return Message.ofText(Message.REFUSED, "these bytes are nothing that a map of this release knows");
    }

    private static byte[] unknown(final int kind)
    {
        return kind <= ' ' ? malformed() : Message.ofText(Message.REFUSED,
            "the bytes begin with a name, and the members host this map alone: use the log without MachineLog");
    }

    /** Applies a command and returns the response. Nothing changes until the whole command is decoded. */
    private byte[] apply(final ByteBuffer in)
    {
        final int kind = in.get();
        return switch (kind)
        {
            case Message.SET -> set(Message.readFields(in));
            case Message.SWAP -> swap(Message.readFields(in));
            case Message.RESIZE -> resize(in.getLong());
            default -> unknown(kind);
        };
    }

    private byte[] set(final List<byte[]> fields)
    {
        if (fields.size() % 2 != 0)
        {
            return malformed();
        }
        for (int i = 0; i < fields.size(); i += 2)
        {
            final String problem = MapLimits.problemOf(fields.get(i), fields.get(i + 1));
            if (problem != null)
            {
                return Message.ofText(Message.REFUSED, problem);
            }
        }
        if (!fits(fields))
        {
            return full();
        }
        long found = 0;
        for (int i = 0; i < fields.size(); i += 2)
        {
            found += put(fields.get(i), fields.get(i + 1)) ? 1 : 0;
        }
        return Message.ofNumbers(Message.DONE, found);
    }

    /** Whether a change fits the limit. It always does if no entry grows, so that a full map can be emptied. */
    private boolean fits(final List<byte[]> fields)
    {
        long upperBound = 0;
        for (int i = 0; i < fields.size(); i += 2)
        {
            upperBound += cost(fields.get(i), fields.get(i + 1));
        }
        if (bytes + upperBound <= limit)
        {
            return true;
        }
        long growth = 0;
        for (int i = 0; i < fields.size(); i += 2)
        {
            final byte[] key = fields.get(i);
            growth += Math.max(0, cost(key, fields.get(i + 1)) - cost(key, table.get(key)));
        }
        return growth == 0 || bytes + growth <= limit;
    }

    private static long cost(final byte[] key, final byte[] value)
    {
        return value == null ? 0 : ENTRY_COST + key.length + value.length;
    }

    private byte[] full()
    {
        return Message.ofText(Message.FULL, "the map has " + entries + " entries, which count " + bytes + " bytes of " +
            "at most " + limit + ", and no room for this change: remove entries, or raise the limit with " +
            "LargeMap.resize");
    }

    private byte[] swap(final List<byte[]> fields)
    {
        if (fields.size() != 3)
        {
            return malformed();
        }
        final byte[] key = fields.get(0);
        final byte[] value = fields.get(2);
        final String problem = MapLimits.problemOf(key, value);
        if (problem != null)
        {
            return Message.ofText(Message.REFUSED, problem);
        }
        if (!Arrays.equals(fields.get(1), table.get(key)))
        {
            return Message.ofNumbers(Message.NOT_DONE);
        }
        if (!fits(Arrays.asList(key, value)))
        {
            return full();
        }
        put(key, value);
        return Message.ofNumbers(Message.DONE);
    }

    /** Sets or removes a key, and returns whether it existed. */
    private boolean put(final byte[] key, final byte[] value)
    {
        final byte[] before = table.put(key, value);
        if (before != null)
        {
            entries--;
            hashes -= Table.hash(key, before);
        }
        if (value != null)
        {
            entries++;
            hashes += Table.hash(key, value);
        }
        bytes += cost(key, value) - cost(key, before);
        return before != null;
    }

    /** Sets the limit, and rebuilds the table if it needs a different number of segments. */
    private byte[] resize(final long newLimit)
    {
        final String problem = MapLimits.problemOf(newLimit);
        if (problem != null)
        {
            return Message.ofText(Message.REFUSED, problem);
        }
        limit = newLimit;
        if (Table.segmentsFor(limit) != table.segments)
        {
            final Table old = table;
            table = Table.forLimit(limit);
            old.forEach(table::put);
            old.close();
        }
        return Message.ofNumbers(Message.DONE);
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        final ByteBuffer in = copyOf(query.buffer(), query.offset(), query.length());
        final int kind = in.hasRemaining() ? in.get() : -1;
        if (kind == Message.GET)
        {
            final byte[] value = table.get(Message.readBytes(in));
            reply(value == null ? Message.ofNumbers(Message.NOT_DONE) : Message.ofBytes(Message.DONE, value), reply);
        }
        else
        {
            reply(kind == Message.STATUS ? Message.ofNumbers(Message.DONE, entries, bytes, limit) : unknown(kind),
                reply);
        }
    }

    @Override
    public long digest()
    {
        return hashes + limit * PRIME;
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        return new TableSnapshot(table, limit, entries);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final DataInputStream data = new DataInputStream(in);
        final int format = data.readByte();
        if (format != TableSnapshot.FORMAT)
        {
            throw new IOException("the snapshot has map format " + format +
                ", from a later release: this release reads format " + TableSnapshot.FORMAT);
        }
        // Close the old table first, so that only one table is in memory.
        table.close();
        limit = data.readLong();
        table = Table.forLimit(limit);
        entries = 0;
        bytes = 0;
        hashes = 0;
        for (long left = data.readLong(); left > 0; left--)
        {
            final byte[] key = new byte[data.readInt()];
            final byte[] value = new byte[data.readInt()];
            data.readFully(key);
            data.readFully(value);
            put(key, value);
        }
    }

    /** Frees the off-heap memory, which otherwise waits for a garbage collection. Close the node first. */
    @Override
    public void close()
    {
        table.close();
    }
}

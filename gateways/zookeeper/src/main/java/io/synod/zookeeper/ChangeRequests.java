// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.ArrayList;
import java.util.List;

import io.synod.tree.OpResult;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeOp;
import io.synod.tree.TreeOp.Lifetime;

/** Decodes ZooKeeper's write requests into tree operations, and encodes their results. */
final class ChangeRequests
{
    /** A request's operations and the opcode of each. Only a {@code multi} has more than one. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Changes(List<TreeOp> ops, int[] types)
    {
    }

    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;
    private static final int EPHEMERAL_SEQUENTIAL = 3;
    private static final int CONTAINER = 4;
    private static final int TTL = 5;
    private static final int TTL_SEQUENTIAL = 6;

    private ChangeRequests()
    {
    }

    static boolean isChange(final int type)
    {
        return switch (type)
        {
            case OpCode.CREATE, OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL, OpCode.DELETE,
                OpCode.SET_DATA, OpCode.SET_ACL, OpCode.CHECK, OpCode.MULTI -> true;
            default -> false;
        };
    }

    static Changes read(final int type, final RecordReader in)
    {
        if (type != OpCode.MULTI)
        {
            return new Changes(List.of(readOp(type, in)), new int[]{type});
        }
        final List<TreeOp> ops = new ArrayList<>();
        final List<Integer> types = new ArrayList<>();
        for (int next = readHead(in); next != OpCode.ERROR; next = readHead(in))
        {
            types.add(next);
            ops.add(readOp(next, in));
        }
        return new Changes(ops, types.stream().mapToInt(Integer::intValue).toArray());
    }

    /** Reads the header of a {@code multi}'s next part. Returns its opcode, or {@link OpCode#ERROR} at the end. */
    static int readHead(final RecordReader in)
    {
        final int type = in.readInt();
        final boolean isEnd = in.readBoolean();
        in.readInt();
        return isEnd ? OpCode.ERROR : type;
    }

    private static TreeOp readOp(final int type, final RecordReader in)
    {
        return switch (type)
        {
            case OpCode.CREATE, OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL -> readCreate(type, in);
            case OpCode.DELETE -> new TreeOp.Delete(in.readText(), in.readInt());
            case OpCode.SET_DATA -> new TreeOp.SetData(in.readText(), in.readBytesOrNull(), in.readInt());
            case OpCode.SET_ACL -> new TreeOp.SetAcl(in.readText(), in.readAcl(), in.readInt());
            case OpCode.CHECK -> new TreeOp.Check(in.readText(), in.readInt());
            default -> throw new RequestError(RequestError.MARSHALLING_ERROR);
        };
    }

    private static TreeOp readCreate(final int type, final RecordReader in)
    {
        final String path = in.readText();
        final byte[] data = in.readBytesOrNull();
        final var acl = in.readAcl();
        final int mode = in.readInt();
        final long wantedTtlMs = type == OpCode.CREATE_TTL ? in.readLong() : 0;
        final Lifetime lifetime = switch (mode)
        {
            case PERSISTENT, SEQUENTIAL -> Lifetime.PERSISTENT;
            case EPHEMERAL, EPHEMERAL_SEQUENTIAL -> Lifetime.EPHEMERAL;
            case CONTAINER -> Lifetime.CONTAINER;
            // An unknown mode becomes a TTL node without a TTL. As in ZooKeeper, it is rejected but consumes a zxid.
            default -> Lifetime.TTL;
        };
        final long ttlMs = mode == TTL || mode == TTL_SEQUENTIAL ? wantedTtlMs : 0;
        final boolean isSequential = mode == SEQUENTIAL || mode == EPHEMERAL_SEQUENTIAL || mode == TTL_SEQUENTIAL;
        return new TreeOp.Create(path, data, acl, lifetime, isSequential, ttlMs);
    }

    static void writeResults(
        final RecordWriter out, final int type, final int[] types, final List<OpResult> results)
    {
        if (type != OpCode.MULTI)
        {
            writeResult(out, type, results.get(0));
            return;
        }
        for (int i = 0; i < types.length; i++)
        {
            final OpResult result = results.get(i);
            if (result.path() == null)
            {
                writeHead(out, OpCode.ERROR, result.error()).writeInt(result.error());
            }
            else
            {
                writeHead(out, isLongCreate(types[i]) ? OpCode.CREATE2 : types[i], TreeError.OK);
                if (types[i] != OpCode.CHECK)
                {
                    writeResult(out, types[i], result);
                }
            }
        }
        writeEnd(out);
    }

    static RecordWriter writeHead(final RecordWriter out, final int type, final int error)
    {
        return out.writeInt(type).writeBoolean(false).writeInt(error);
    }

    static void writeEnd(final RecordWriter out)
    {
        out.writeInt(OpCode.ERROR).writeBoolean(true).writeInt(-1);
    }

    /** Whether the response to this kind of create also has the node's stat. */
    private static boolean isLongCreate(final int type)
    {
        return type == OpCode.CREATE2 || type == OpCode.CREATE_CONTAINER || type == OpCode.CREATE_TTL;
    }

    private static void writeResult(final RecordWriter out, final int type, final OpResult result)
    {
        if (type == OpCode.CREATE || isLongCreate(type))
        {
            out.writeText(result.path());
        }
        if (type != OpCode.CREATE && result.stat() != null)
        {
            out.writeStat(result.stat().visible());
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The file of a class, with its constant pool (JVMS 4.4). */
final class ClassFile
{
    private static final int TEXT = 1;
    private static final int INTEGER = 3;
    private static final int FLOAT = 4;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;
    private static final int METHOD_HANDLE = 15;
    private static final int DYNAMIC = 17;
    private static final int INVOKE_DYNAMIC = 18;

    /** The length of each kind of constant, by its tag; 0 if it has none that is fixed. */
    private static final int[] LENGTHS = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    /** A field or a method that the class uses. {@code field} is null for a method. */
    record Member(String owner, String field)
    {
    }

    private record Constant(int tag, String text, ByteBuffer body)
    {
        int first()
        {
            return body.getChar(0);
        }

        int second()
        {
            return body.getChar(2);
        }
    }

    /** All that follows the constant pool. */
    final ByteBuffer rest;

    private final Constant[] pool;

    private ClassFile(final DataInputStream in) throws IOException
    {
        // The magic number and the version.
        in.skipNBytes(Long.BYTES);
        pool = new Constant[in.readUnsignedShort()];
        for (int i = 1; i < pool.length; i += pool[i].tag == LONG || pool[i].tag == DOUBLE ? 2 : 1)
        {
            final int tag = in.readUnsignedByte();
            if (tag != TEXT && (tag >= LENGTHS.length || LENGTHS[tag] == 0))
            {
                throw new IOException("a constant has the unknown tag " + tag);
            }
            final ByteBuffer body = ByteBuffer.allocate(Long.BYTES);
            in.readFully(body.array(), 0, LENGTHS[tag]);
            pool[i] = new Constant(tag, tag == TEXT ? in.readUTF() : null, body);
        }
        rest = ByteBuffer.wrap(in.readAllBytes());
    }

    /** Throws if the class has no file, as a generated one does not. */
    static ClassFile of(final Class<?> type) throws IOException
    {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class"))
        {
            if (file == null)
            {
                throw new IOException(type + " has no class file");
            }
            return new ClassFile(new DataInputStream(new ByteArrayInputStream(file.readAllBytes())));
        }
    }

    List<Member> members()
    {
        return Stream.of(pool).filter(Objects::nonNull)
            .filter(each -> each.tag == FIELD || each.tag == METHOD || each.tag == INTERFACE_METHOD)
            .map(each -> new Member(describe(each.first()).replace('/', '.'),
                each.tag == FIELD ? describe(pool[each.second()].first()) : null))
            .toList();
    }

    /** Returns a text for a constant that does not depend on its index; empty for the index 0. */
    String describe(final int index)
    {
        final Constant constant = pool[index];
        return constant == null ? "" : switch (constant.tag)
        {
            case TEXT -> constant.text;
            case INTEGER, FLOAT, LONG, DOUBLE -> constant.tag + ":" + constant.body.getLong(0);
            case FIELD, METHOD, INTERFACE_METHOD, NAME_AND_TYPE ->
                describe(constant.first()) + " " + describe(constant.second());
            case METHOD_HANDLE -> describe(constant.body.getChar(1));
            case DYNAMIC, INVOKE_DYNAMIC -> constant.first() + " " + describe(constant.second());
            default -> describe(constant.first());
        };
    }
}

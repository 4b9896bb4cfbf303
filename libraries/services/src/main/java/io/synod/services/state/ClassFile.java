// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

import org.agrona.collections.IntArrayList;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** The file of a class, as ASM reads it. Offsets are into the file. */
final class ClassFile extends ClassReader
{
    /** The tags of constants (JVMS 4.4). */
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

    /** A field or a method that the class uses. {@code field} is null for a method. */
    record Member(String owner, String field)
    {
    }

    private final char[] chars = new char[getMaxStringLength()];
    private final Deque<IntArrayList> instructions = new ArrayDeque<>();

    private ClassFile(final byte[] bytes)
    {
        super(bytes);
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
            // ASM rejects a version that is newer than itself, although it skips the attributes that it does not know.
            return new ClassFile(ByteBuffer.wrap(file.readAllBytes()).putInt(Integer.BYTES, Opcodes.V17).array());
        }
        catch (final IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            throw new IOException("the class file of " + type + " cannot be read", ex);
        }
    }

    /** In the order of the constant pool. */
    List<Member> members()
    {
        return IntStream.range(1, getItemCount()).map(this::getItem)
            .filter(item -> item > 0 && tagOf(item) >= FIELD && tagOf(item) <= INTERFACE_METHOD)
            .mapToObj(item -> new Member(describeAt(item).replace('/', '.'),
                tagOf(item) == FIELD ? describeAt(getItem(readUnsignedShort(item + 2))) : null))
            .toList();
    }

    private int tagOf(final int item)
    {
        return readByte(item - 1);
    }

    /** For each method with code, in the order of the file, where its instructions start within that code. */
    Deque<IntArrayList> instructions()
    {
        instructions.clear();
        accept(new ClassVisitor(Opcodes.ASM9)
        {
            @Override
            public MethodVisitor visitMethod(
                final int access, final String name, final String type, final String signature, final String[] thrown)
            {
                return new MethodVisitor(Opcodes.ASM9)
                {
                    @Override
                    public void visitCode()
                    {
                        instructions.add(new IntArrayList());
                    }
                };
            }
        }, SKIP_DEBUG | SKIP_FRAMES);
        return instructions;
    }

    @Override
    protected void readBytecodeInstructionOffset(final int bytecodeOffset)
    {
        instructions.getLast().addInt(bytecodeOffset);
    }

    /** As {@link #describe}, for the index of two bytes at an offset; empty for the index 0. */
    String describeAt(final int offset)
    {
        final int index = readUnsignedShort(offset);
        return index == 0 ? "" : tagOf(getItem(index)) == TEXT ? readUTF8(offset, chars) : describe(index);
    }

    /** Returns a text for a constant that does not depend on its index. */
    String describe(final int index)
    {
        final int item = getItem(index);
        return switch (tagOf(item))
        {
            case INTEGER, FLOAT -> tagOf(item) + ":" + ((long)readInt(item) << Integer.SIZE);
            case LONG, DOUBLE -> tagOf(item) + ":" + readLong(item);
            case FIELD, METHOD, INTERFACE_METHOD, NAME_AND_TYPE -> describeAt(item) + " " + describeAt(item + 2);
            case METHOD_HANDLE -> describeAt(item + 1);
            case DYNAMIC, INVOKE_DYNAMIC -> readUnsignedShort(item) + " " + describeAt(item + 2);
            default -> describeAt(item);
        };
    }
}

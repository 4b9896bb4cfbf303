// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.HexFormat;
import java.util.zip.CRC32C;

import org.agrona.collections.IntArrayList;
import org.objectweb.asm.Opcodes;

/**
 * A hash of the instructions of a service's class, and of the application's classes that it uses. It omits line numbers
 * and the names of variables, and does not depend on the order of methods or constants.
 * <p>
 * Logs store this hash, so it must not change. It covers the encoding of each instruction and the table of bootstrap
 * methods, which ASM's visitors hide. So it reads those bytes (JVMS 4.7), and ASM finds the instructions and constants.
 */
public final class CodeHash
{
    private static final int LDC_W = 19;
    private static final int LDC2_W = 20;

    /** This method of {@code ManualState} affects no result, and the stored hashes of release 1.1.0 lack it. */
    private static final String OMITTED_METHOD = "needsTrialRestore";

    private static final ClassValue<String> KNOWN = new ClassValue<>()
    {
        @Override
        protected String computeValue(final Class<?> root)
        {
            return HexFormat.of().toHexDigits(
                ClassReferences.ofApplication(root).stream().mapToLong(code -> OF_CLASS.get(code.type)).sum());
        }
    };

    private static final ClassValue<Long> OF_CLASS = new ClassValue<>()
    {
        @Override
        protected Long computeValue(final Class<?> type)
        {
            return ofClass(type);
        }
    };

    private final ClassFile file;
    private final Deque<IntArrayList> instructions;
    private final CRC32C hash = new CRC32C();

    /** The offset of the next unread byte. */
    private int at;

    private CodeHash(final ClassFile file)
    {
        this.file = file;
        instructions = file.instructions();
    }

    public static String of(final Class<?> implementation)
    {
        return KNOWN.get(implementation);
    }

    private static long ofClass(final Class<?> type)
    {
        try
        {
            return new CodeHash(ClassFile.of(type)).read();
        }
        catch (final IOException | IllegalArgumentException unreadable)
        {
            return 0;
        }
    }

    private long read()
    {
        // After the flags, the class, its superclass and its interfaces.
        at = file.header + (4 + file.getInterfaces().length) * Character.BYTES;
        long sum = 0;
        for (int table = 0; table < 2; table++)
        {
            // The fields, and then the methods.
            for (int left = readCount(); left > 0; left--)
            {
                at += Character.BYTES;
                final boolean isOmitted = file.describeAt(at).equals(OMITTED_METHOD);
                addConstants(2);
                final long member = readAttributes();
                sum += isOmitted ? 0 : member;
            }
        }
        return sum + readAttributes();
    }

    /** Returns the hash of all since the last call; 0 if these attributes have no code. */
    private long readAttributes()
    {
        boolean hasCode = false;
        for (int left = readCount(); left > 0; left--)
        {
            final String name = file.describeAt(at);
            at += Character.BYTES + Integer.BYTES;
            final int limit = at + file.readInt(at - Integer.BYTES);
            if (name.equals("Code"))
            {
                addCode();
                hasCode = true;
            }
            else if (name.equals("BootstrapMethods"))
            {
                addBootstrapMethods();
                hasCode = true;
            }
            at = limit;
        }
        final long value = hasCode ? hash.getValue() : 0;
        hash.reset();
        return value;
    }

    private void addBootstrapMethods()
    {
        for (int left = readCount(); left > 0; left--)
        {
            addConstants(1);
            addConstants(readCount());
        }
    }

    private void addCode()
    {
        // The sizes of the stack and of the local variables precede the length.
        final int length = file.readInt(at + 2 * Character.BYTES);
        final int start = at + 2 * Character.BYTES + Integer.BYTES;
        final IntArrayList offsets = instructions.remove();
        at = start;
        for (int next = 1; next <= offsets.size(); next++)
        {
            final int opcode = file.readByte(at);
            addBytesUpTo(at + 1);
            if (opcode == Opcodes.LDC)
            {
                hash.update(file.describe(file.readByte(at++)).getBytes(StandardCharsets.UTF_8));
            }
            addConstants(hasWideConstant(opcode) ? 1 : 0);
            addBytesUpTo(start + (next < offsets.size() ? offsets.getInt(next) : length));
        }
        for (int handlers = readCount(); handlers > 0; handlers--)
        {
            addBytesUpTo(at + 3 * Character.BYTES);
            addConstants(1);
        }
    }

    /** Whether an instruction's first operand is an index of two bytes into the constant pool. */
    private static boolean hasWideConstant(final int opcode)
    {
        return switch (opcode)
        {
            case LDC_W, LDC2_W, Opcodes.ANEWARRAY, Opcodes.CHECKCAST, Opcodes.INSTANCEOF, Opcodes.MULTIANEWARRAY ->
                true;
            default -> opcode >= Opcodes.GETSTATIC && opcode <= Opcodes.NEW;
        };
    }

    private int readCount()
    {
        at += Character.BYTES;
        return file.readUnsignedShort(at - Character.BYTES);
    }

    private void addConstants(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            hash.update(file.describeAt(at).getBytes(StandardCharsets.UTF_8));
            at += Character.BYTES;
        }
    }

    private void addBytesUpTo(final int limit)
    {
        while (at < limit)
        {
            hash.update(file.readByte(at++));
        }
    }
}

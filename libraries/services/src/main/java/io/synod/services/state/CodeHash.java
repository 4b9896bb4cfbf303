// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * A hash of the instructions of a service's class, and of the application's classes that it uses. It omits line numbers
 * and the names of variables, and does not depend on the order of methods or constants. See JVMS 4.7 and 6.5.
 */
public final class CodeHash
{
    private static final int LDC = 18;
    private static final int IINC = 132;
    private static final int TABLESWITCH = 170;
    private static final int LOOKUPSWITCH = 171;
    private static final int WIDE = 196;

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
    private final ByteBuffer in;
    private final CRC32C hash = new CRC32C();

    private CodeHash(final ClassFile file)
    {
        this.file = file;
        in = file.rest;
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
        catch (final IOException unreadable)
        {
            return 0;
        }
    }

    private long read()
    {
        // The flags, the class, its superclass and its interfaces.
        skip(3 * Character.BYTES);
        skip(in.getChar() * Character.BYTES);
        long sum = 0;
        for (int table = 0; table < 2; table++)
        {
            // The fields, and then the methods.
            for (int left = in.getChar(); left > 0; left--)
            {
                skip(Character.BYTES);
                final boolean isOmitted = file.describe(in.getChar(in.position())).equals(OMITTED_METHOD);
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
        for (int left = in.getChar(); left > 0; left--)
        {
            final String name = file.describe(in.getChar());
            final int length = in.getInt();
            final int limit = in.position() + length;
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
            in.position(limit);
        }
        final long value = hasCode ? hash.getValue() : 0;
        hash.reset();
        return value;
    }

    private void addBootstrapMethods()
    {
        for (int left = in.getChar(); left > 0; left--)
        {
            addConstants(1);
            addConstants(in.getChar());
        }
    }

    private void addCode()
    {
        // The sizes of the stack and of the local variables.
        skip(2 * Character.BYTES);
        final int length = in.getInt();
        final int start = in.position();
        while (in.position() < start + length)
        {
            final int opcode = Byte.toUnsignedInt(in.get());
            hash.update(opcode);
            if (opcode == LDC)
            {
                addConstant(Byte.toUnsignedInt(in.get()));
            }
            addConstants(hasWideConstant(opcode) ? 1 : 0);
            addBytes(opcode == TABLESWITCH || opcode == LOOKUPSWITCH ? lengthOfSwitch(opcode, start) :
                opcode == WIDE ? (Byte.toUnsignedInt(in.get(in.position())) == IINC ? 5 : 3) : lengthOfRest(opcode));
        }
        for (int handlers = in.getChar(); handlers > 0; handlers--)
        {
            addBytes(3 * Character.BYTES);
            addConstants(1);
        }
    }

    /** Whether an instruction's first operand is an index of two bytes into the constant pool. */
    private static boolean hasWideConstant(final int opcode)
    {
        return switch (opcode)
        {
            case 19, 20, 178, 179, 180, 181, 182, 183, 184, 185, 186, 187, 189, 192, 193, 197 -> true;
            default -> false;
        };
    }

    /** The length of an instruction's other operands. */
    private static int lengthOfRest(final int opcode)
    {
        final boolean isJump = opcode >= 153 && opcode <= 168;
        return switch (opcode)
        {
            case 16, 21, 22, 23, 24, 25, 54, 55, 56, 57, 58, 169, 188, 197 -> 1;
            case 17, IINC, 185, 186, 198, 199 -> 2;
            case 200, 201 -> 4;
            default -> isJump ? 2 : 0;
        };
    }

    private int lengthOfSwitch(final int opcode, final int start)
    {
        final int padding = (start - in.position()) & 3;
        final int counts = in.position() + padding + Integer.BYTES;
        return padding + Integer.BYTES *
            (opcode == LOOKUPSWITCH ? 2 + 2 * in.getInt(counts) : 4 + in.getInt(counts + 4) - in.getInt(counts));
    }

    private void addConstants(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            addConstant(in.getChar());
        }
    }

    private void addConstant(final int index)
    {
        hash.update(file.describe(index).getBytes(StandardCharsets.UTF_8));
    }

    private void addBytes(final int length)
    {
        hash.update(in.slice(in.position(), length));
        skip(length);
    }

    private void skip(final int length)
    {
        in.position(in.position() + length);
    }
}

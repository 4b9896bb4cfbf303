// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

/**
 * Runs a program whose clocks treat a pause of its process as a night's sleep of the machine. The wall clock jumps, and
 * the monotonic clock either jumps too, or stands still as on Linux. libfaketime cannot set the two clocks separately,
 * so this class loader redirects the calls of every class on the class path.
 */
@SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
public final class SleepingClocks extends ClassLoader
{
    private static final Duration NIGHT = Duration.ofHours(8);
    private static final int POOL_COUNT_OFFSET = 8;
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int METHOD = 10;
    /** The length of a constant without its tag, by tag (Java Virtual Machine Specification, 4.4). */
    private static final int[] LENGTHS = { 0, 2, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2 };

    private static long monotonicOffsetNs;
    private static long wallOffsetMs;

    /** The arguments are a main class and its arguments. */
    public static void main(final String[] args) throws ReflectiveOperationException
    {
        final ClassLoader loader = new SleepingClocks();
        Thread.currentThread().setContextClassLoader(loader);
        loader.loadClass(args[0]).getMethod("main", String[].class)
            .invoke(null, (Object)Arrays.copyOfRange(args, 1, args.length));
    }

    /** Stops this process until it gets SIGCONT. No thread reads a clock until both are set. */
    public static synchronized void suspend(final boolean doesMonotonicJump) throws IOException, InterruptedException
    {
        final long startNs = System.nanoTime();
        new ProcessBuilder("sh", "-c", "kill -STOP $PPID && echo asleep").inheritIO().start().waitFor();
        monotonicOffsetNs += doesMonotonicJump ? NIGHT.toNanos() : startNs - System.nanoTime();
        wallOffsetMs += NIGHT.toMillis();
    }

    public static synchronized long nanoTime()
    {
        return System.nanoTime() + monotonicOffsetNs;
    }

    public static synchronized long currentTimeMillis()
    {
        return System.currentTimeMillis() + wallOffsetMs;
    }

    @Override
    protected synchronized Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
    {
        if (!name.matches("(io|org\\.agrona)\\..*") || name.equals(SleepingClocks.class.getName()))
        {
            return super.loadClass(name, resolve);
        }
        final Class<?> loaded = findLoadedClass(name);

        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException
    {
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class"))
        {
            if (file == null)
            {
                throw new ClassNotFoundException(name);
            }
            final byte[] bytes = redirected(ByteBuffer.wrap(file.readAllBytes()));

            return defineClass(name, bytes, 0, bytes.length);
        }
        catch (final IOException ex)
        {
            throw new ClassNotFoundException(name, ex);
        }
    }

    /** Adds this class to the constant pool, and makes the references to the two clocks name it. */
    private static byte[] redirected(final ByteBuffer file) throws IOException
    {
        final int count = file.getChar(POOL_COUNT_OFFSET);
        final int[] offsets = new int[count];
        int end = POOL_COUNT_OFFSET + 2;
        int index = 1;
        while (index < count)
        {
            final int tag = file.get(end);
            offsets[index] = end;
            end += 1 + LENGTHS[tag] + (tag == UTF8 ? file.getChar(end + 1) : 0);
            index += tag == LONG || tag == DOUBLE ? 2 : 1;
        }
        for (final int at : offsets)
        {
            if (file.get(at) == METHOD && nameAt(file, offsets, at + 1).equals("java/lang/System") &&
                nameAt(file, offsets, at + 3).matches("nanoTime|currentTimeMillis"))
            {
                file.putChar(at + 1, (char)(count + 1));
            }
        }
        file.putChar(POOL_COUNT_OFFSET, (char)(count + 2));

        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final DataOutputStream out = new DataOutputStream(bytes);
        out.write(file.array(), 0, end);
        out.writeByte(UTF8);
        out.writeUTF(SleepingClocks.class.getName().replace('.', '/'));
        out.writeByte(CLASS);
        out.writeShort(count);
        out.write(file.array(), end, file.capacity() - end);

        return bytes.toByteArray();
    }

    /** The name of the class or method whose index is stored at an offset. */
    private static String nameAt(final ByteBuffer file, final int[] offsets, final int offset)
    {
        final int text = offsets[file.getChar(offsets[file.getChar(offset)] + 1)];

        return new String(file.array(), text + 3, file.getChar(text + 1), StandardCharsets.UTF_8);
    }
}

// SPDX-License-Identifier: Apache-2.0
package examples;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A method or constructor that a class file refers to. */
record MethodReference(String owner, String name, String descriptor)
{
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    private record Constant(int tag, String text, int first, int second)
    {
    }

    /** Reads the constant pool, as section 4.4 of the JVM specification describes it. */
    static List<MethodReference> in(final byte[] classFile) throws IOException
    {
        final DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
        in.skipNBytes(Long.BYTES);
        final Constant[] pool = new Constant[in.readUnsignedShort()];
        int index = 1;
        while (index < pool.length)
        {
            final int tag = in.readUnsignedByte();
            switch (tag)
            {
                case 1 -> pool[index] = new Constant(tag, in.readUTF(), 0, 0);
                case 5, 6 -> in.skipNBytes(Long.BYTES);
                case 15 -> in.skipNBytes(3);
                case 7, 8, 16, 19, 20 -> pool[index] = new Constant(tag, null, in.readUnsignedShort(), 0);
                default -> pool[index] = new Constant(tag, null, in.readUnsignedShort(), in.readUnsignedShort());
            }
            index += tag == 5 || tag == 6 ? 2 : 1;
        }
        return Arrays.stream(pool).filter(Objects::nonNull)
            .filter(constant -> constant.tag() == METHOD || constant.tag() == INTERFACE_METHOD)
            .map(method -> new MethodReference(pool[pool[method.first()].first()].text().replace('/', '.'),
                pool[pool[method.second()].first()].text(), pool[pool[method.second()].second()].text()))
            .toList();
    }

    boolean existsIn(final ClassLoader loader)
    {
        try
        {
            final Class<?> type = Class.forName(owner, false, loader);
            if ("<init>".equals(name))
            {
                return Arrays.stream(type.getDeclaredConstructors())
                    .anyMatch(constructor -> matches(void.class, constructor.getParameterTypes()));
            }
            return Stream.of(type.getMethods(), type.getDeclaredMethods(), Object.class.getMethods())
                .flatMap(Arrays::stream).filter(method -> method.getName().equals(name))
                .anyMatch(method -> matches(method.getReturnType(), method.getParameterTypes()));
        }
        catch (final ClassNotFoundException ex)
        {
            return false;
        }
    }

    private boolean matches(final Class<?> result, final Class<?>[] parameters)
    {
        return MethodType.methodType(result, parameters).toMethodDescriptorString().equals(descriptor);
    }
}

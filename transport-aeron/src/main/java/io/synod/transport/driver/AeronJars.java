// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.util.Arrays;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;

/** What Aeron's classes reveal about their version. This works with any version, also with an unsupported one. */
public final class AeronJars
{
    private AeronJars()
    {
    }

    /** A class of {@code aeron-client}, whose package or module has the jar's version. */
    public static Class<?> clientClass()
    {
        return Aeron.class;
    }

    /** A class of {@code aeron-driver}, whose package or module has the jar's version. */
    public static Class<?> driverClass()
    {
        return MediaDriver.class;
    }

    /** The version that is compiled into {@code aeron-client}, even in a shaded jar; null if it has been removed. */
    public static String compiledClientVersion()
    {
        return versionIn(Aeron.class, "AeronVersion");
    }

    /** The version that is compiled into {@code aeron-driver}, even in a shaded jar; null if it has been removed. */
    public static String compiledDriverVersion()
    {
        return versionIn(MediaDriver.class, "MediaDriverVersion");
    }

    /** Whether the driver has a method that only Aeron 1.51 has. */
    public static boolean hasAsyncExecutor()
    {
        return Arrays.stream(MediaDriver.Context.class.getMethods())
            .anyMatch(method -> "asyncExecutorEnabled".equals(method.getName()));
    }

    /** Uses reflection, because the compiler would copy the constant from the version that Synod is built with. */
    private static String versionIn(final Class<?> neighbor, final String className)
    {
        try
        {
            return (String)Class.forName(neighbor.getPackageName() + "." + className, true, neighbor.getClassLoader())
                .getField("VERSION").get(null);
        }
        catch (final ReflectiveOperationException | LinkageError ex)
        {
            return null;
        }
    }
}

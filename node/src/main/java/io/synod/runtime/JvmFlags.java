// SPDX-License-Identifier: Apache-2.0
package io.synod.runtime;

import java.lang.System.Logger.Level;

import org.agrona.DirectBuffer;

import io.synod.protocol.ConfigException;

/** Checks the flags that the JVM was started with. */
public final class JvmFlags
{
    private static final String PACKAGE = "jdk.internal.misc";

    private JvmFlags()
    {
    }

    /**
     * Checks that Agrona's buffers can use a package that the JDK does not export. That needs an {@code --add-opens}
     * flag. Without it, the first buffer fails with an IllegalAccessError that does not name the flag.
     *
     * @throws ConfigException if the flag is missing; the message explains where to add it.
     */
    public static void check()
    {
        final Module agrona = DirectBuffer.class.getModule();
        if (!Object.class.getModule().isOpen(PACKAGE, agrona))
        {
            final String flag = "--add-opens java.base/" + PACKAGE + "=" +
                (agrona.isNamed() ? agrona.getName() : "ALL-UNNAMED");
            throw new ConfigException("the JVM was started without a flag that Agrona's buffers need: add " + flag +
                " to the java command, before -jar or the main class. For tests, use <argLine>" + flag +
                "</argLine> in maven-surefire-plugin, or jvmArgs '" + flag.replace(' ', '=') +
                "' in Gradle's test task. An executable jar can instead have 'Add-Opens: java.base/" + PACKAGE +
                "' in its manifest");
        }
    }

    /**
     * Logs the error that {@link #check} would throw. This is called early, because a state machine that creates a
     * buffer would fail in its constructor, before the node's own check. This method does not throw, because a builder
     * that only validates options does not need the flag.
     */
    public static void logIfMissing()
    {
        try
        {
            check();
        }
        catch (final ConfigException ex)
        {
            System.getLogger("io.synod").log(Level.ERROR, ex.getMessage());
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.util.ArrayList;
import java.util.List;

import io.synod.SynodException;
import io.synod.failure.Reason;

/** Checks Chronicle Map's prerequisites, because its own errors about missing ones are misleading. */
final class ChroniclePrerequisites
{
    private static final String MAP = "net.openhft.chronicle.map.ChronicleMap";
    private static final String[][] OPENED = {
        {"java.base", "java.lang"},
        {"java.base", "java.lang.reflect"},
        {"java.base", "jdk.internal.ref"},
        {"java.base", "sun.nio.ch"},
        {"jdk.compiler", "com.sun.tools.javac.file"}
    };

    private ChroniclePrerequisites()
    {
    }

    /**
     * Checks the class path and the JVM flags. Also disables Chronicle Map's startup banner and its usage reports. It
     * would send those reports if another library put {@code chronicle-analytics} on the class path.
     *
     * @throws IllegalStateException if something is missing; the message names what to add.
     */
    static void check()
    {
        System.getProperties().putIfAbsent("chronicle.analytics.disable", "true");
        System.getProperties().putIfAbsent("chronicle.announcer.disable", "true");
        final Module chronicle;
        try
        {
            chronicle = Class.forName(MAP, false, ChroniclePrerequisites.class.getClassLoader()).getModule();
        }
        catch (final ClassNotFoundException ex)
        {
            throw new SynodException(Reason.INVALID_CONFIG,
                "a MapMachine needs the dependency net.openhft:chronicle-map, which is " +
                "not on the class path; see the Javadoc of MapMachine", ex);
        }
        // Some of its jars have no module name, so they may be on the class path while Synod is on the module path.
        ChroniclePrerequisites.class.getModule().addReads(chronicle)
            .addReads(chronicle.getClassLoader().getUnnamedModule());
        final List<String> missing = new ArrayList<>();
        for (final String[] opened : OPENED)
        {
            final Module module = ModuleLayer.boot().findModule(opened[0]).orElseThrow(() ->
                new SynodException(Reason.INVALID_CONFIG,
                    "a MapMachine needs a JDK: this JVM has no module " + opened[0]));
            if (!module.isOpen(opened[1], chronicle))
            {
                missing.add("--add-opens " + opened[0] + "/" + opened[1] + "=" +
                    (chronicle.isNamed() ? chronicle.getName() : "ALL-UNNAMED"));
            }
        }
        if (!missing.isEmpty())
        {
            throw new SynodException(Reason.INVALID_CONFIG,
                "the JVM was started without flags that a MapMachine needs: add " +
                String.join(" ", missing) + " to the command, before -jar or the main class");
        }
    }
}

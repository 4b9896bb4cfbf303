// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The class path with which a child JVM finds the classes of this one. */
public final class ClassPath
{
    private static final String PATCH = "--patch-module=";

    private ClassPath()
    {
    }

    /** Returns this JVM's class path. If Synod is on the module path, the resolved modules come first. */
    public static String ofThisJvm()
    {
        final String classPath = System.getProperty("java.class.path", "");
        if (!ClassPath.class.getModule().isNamed())
        {
            return classPath;
        }
        return Stream.of(patches(), modules(), Stream.of(classPath)).flatMap(entries -> entries)
            .filter(entry -> !entry.isEmpty()).collect(Collectors.joining(File.pathSeparator));
    }

    /** Build tools add an application's tests to its module with {@code --patch-module=MODULE=PATH}. */
    private static Stream<String> patches()
    {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(flag -> flag.startsWith(PATCH))
            .map(flag -> flag.substring(flag.indexOf('=', PATCH.length()) + 1));
    }

    private static Stream<String> modules()
    {
        return ModuleLayer.boot().configuration().modules().stream()
            .flatMap(module -> module.reference().location().stream())
            .filter(location -> "file".equals(location.getScheme())).map(location -> Path.of(location).toString())
            .sorted();
    }
}

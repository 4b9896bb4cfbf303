// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import javax.tools.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Compiles Java sources against the class path of the tests. */
final class Sources
{
    private static final Pattern NAME = Pattern.compile("(?:class|interface) (\\w+)");

    private Sources()
    {
    }

    /** Each source's first class names its file. Returns a loader for the directory. */
    static URLClassLoader compile(final Path directory, final List<String> sources) throws IOException
    {
        return compile(directory, sources, "-proc:none");
    }

    /** Like {@link #compile}, and runs Lombok. */
    static URLClassLoader compileWithLombok(final Path directory, final List<String> sources) throws IOException
    {
        return compile(directory, sources, "-processor", "lombok.launch.AnnotationProcessorHider$AnnotationProcessor");
    }

    private static URLClassLoader compile(final Path directory, final List<String> sources, final String... options)
        throws IOException
    {
        final List<String> arguments = new ArrayList<>(List.of("-cp",
            System.getProperty("java.class.path"), "-d", Files.createDirectories(directory).toString()));
        arguments.addAll(List.of(options));
        for (final String source : sources)
        {
            final String name = NAME.matcher(source).results().findFirst().orElseThrow().group(1);
            arguments.add(Files.writeString(directory.resolve(name + ".java"), source).toString());
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, Sources.class.getClassLoader());
    }
}

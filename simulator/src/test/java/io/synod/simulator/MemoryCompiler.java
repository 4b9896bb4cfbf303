// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles what lies in memory, and writes nothing anywhere. */
public final class MemoryCompiler
{
    private MemoryCompiler()
    {
    }

    /** Compiles sources, given by file name, which must be correct. Returns the classes by name. */
    public static Map<String, byte[]> compile(final String classPath, final Map<String, String> texts)
    {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final StringWriter messages = new StringWriter();
        final Map<String, ByteArrayOutputStream> classes = new HashMap<>();
        final List<String> arguments = List.of("-nowarn", "-proc:none", "-classpath", classPath);
        final List<Source> sources =
            texts.entrySet().stream().map(text -> new Source(text.getKey(), text.getValue())).toList();
        try (JavaFileManager files = new Classes(compiler.getStandardFileManager(null, null, null), classes))
        {
            if (!compiler.getTask(messages, files, null, arguments, null, sources).call())
            {
                throw new AssertionError("it does not compile:\n" + messages);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return classes.entrySet().stream().collect(
            Collectors.toMap(Map.Entry::getKey, compiled -> compiled.getValue().toByteArray()));
    }

    private static final class Source extends SimpleJavaFileObject
    {
        private final String text;

        private Source(final String name, final String text)
        {
            super(URI.create("memory:///" + name), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(final boolean ignoreEncodingErrors)
        {
            return text;
        }
    }

    private static final class Classes extends ForwardingJavaFileManager<JavaFileManager>
    {
        private final Map<String, ByteArrayOutputStream> classes;

        private Classes(final JavaFileManager files, final Map<String, ByteArrayOutputStream> classes)
        {
            super(files);
            this.classes = classes;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
            final Location location, final String className, final JavaFileObject.Kind kind, final FileObject sibling)
        {
            return new SimpleJavaFileObject(URI.create("memory:///" + className.replace('.', '/') + ".class"), kind)
            {
                @Override
                public OutputStream openOutputStream()
                {
                    return classes.computeIfAbsent(className, name -> new ByteArrayOutputStream());
                }
            };
        }
    }
}

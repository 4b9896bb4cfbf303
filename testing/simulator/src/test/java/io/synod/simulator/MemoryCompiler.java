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
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;

/** Compiles what lies in memory, and writes nothing anywhere. */
public final class MemoryCompiler
{
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    /** Stays open, because indexing the jars of the class path costs more than compiling a file. */
    private static final StandardJavaFileManager FILES = openFiles();

    private MemoryCompiler()
    {
    }

    /** Compiles sources, given by file name, against the test's class path. Returns the classes by name. */
    public static synchronized Map<String, byte[]> compile(final Map<String, String> texts)
    {
        final StringWriter messages = new StringWriter();
        final Map<String, ByteArrayOutputStream> classes = new HashMap<>();
        final List<Source> sources =
            texts.entrySet().stream().map(text -> new Source(text.getKey(), text.getValue())).toList();
        final List<String> arguments = List.of("-g", "-nowarn", "-proc:none");
        if (!COMPILER.getTask(messages, new Classes(FILES, classes), null, arguments, null, sources).call())
        {
            throw new AssertionError("it does not compile:\n" + messages);
        }
        return classes.entrySet().stream().collect(
            Collectors.toMap(Map.Entry::getKey, compiled -> compiled.getValue().toByteArray()));
    }

    /** Returns the syntax tree of a source. */
    public static synchronized Tree parse(final String text)
    {
        final List<Source> sources = List.of(new Source("Parsed.java", text));
        try
        {
            return ((JavacTask)COMPILER.getTask(null, FILES, null, List.of("-proc:none"), null, sources))
                .parse().iterator().next();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static StandardJavaFileManager openFiles()
    {
        final StandardJavaFileManager files = COMPILER.getStandardFileManager(null, null, null);
        files.handleOption("-classpath", List.of(System.getProperty("java.class.path")).iterator());
        files.handleOption("-sourcepath", List.of("").iterator());
        return files;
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

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;

/**
 * A complete Java source file on a page: a block that begins with an import. The sources of a page share a package.
 *
 * @param line   the line of the page at which the code begins.
 * @param output the first text block after the code, unless a heading or more Java comes first.
 */
record PageSource(ManualPage page, int line, String code, Optional<String> output)
{
    private static final Pattern JAVA = Pattern.compile("(?ms)^```java\n(.*?)^```$");
    private static final Pattern NEXT = Pattern.compile("(?ms)^```text\n(.*?)^```$|^```java$|^#+ ");
    private static final Pattern TYPE =
        Pattern.compile("(?m)^(?:(?:public|final|abstract|sealed) )*(?:class|record|interface|enum) (\\w+)");
    private static final Pattern MAIN = Pattern.compile("static void main\\(");

    /** A block that begins with a package belongs to a tutorial's project, which has a separate test. */
    static List<PageSource> of(final ManualPage page)
    {
        final List<PageSource> sources = new ArrayList<>();
        final Matcher block = JAVA.matcher(page.text());
        while (block.find())
        {
            final String code = block.group(1);
            if (code.startsWith("import ") || (!code.startsWith("package ") && MAIN.matcher(code).find()))
            {
                final Matcher next = NEXT.matcher(page.text());
                sources.add(new PageSource(page, page.lineAt(block.start(1)), code,
                    Optional.ofNullable(next.find(block.end()) ? next.group(1) : null)));
            }
        }
        return sources;
    }

    boolean isProgram()
    {
        return MAIN.matcher(code).find();
    }

    /** The first type, which is the one that the JDK's source launcher runs. */
    String className()
    {
        final Matcher type = TYPE.matcher(code);
        if (!type.find())
        {
            throw new AssertionError(page.name() + ":" + line + ": this block has imports or a main, but no class");
        }
        return packageName() + "." + type.group(1);
    }

    private String packageName()
    {
        return page.name().replaceAll("\\W", "_");
    }

    /** The code, padded so that the compiler and stack traces report the page's line numbers. */
    JavaFileObject file()
    {
        final URI uri = URI.create("page:/" + page.name() + "/" + className().replaceFirst(".*\\.", "") + ".java");
        return new SimpleJavaFileObject(uri, JavaFileObject.Kind.SOURCE)
        {
            @Override
            public CharSequence getCharContent(final boolean ignoreEncodingErrors)
            {
                return "package " + packageName() + ";" + "\n".repeat(line - 1) + code;
            }
        };
    }

    /** Whether the page shows this output. Three dots stand for any text within a line. */
    boolean shows(final String printed)
    {
        return output.isPresent() && printed.stripTrailing().matches(
            Arrays.stream(output.get().stripTrailing().split("\\.\\.\\.", -1)).map(Pattern::quote)
                .collect(Collectors.joining(".*")));
    }

    @Override
    public String toString()
    {
        return page.name() + ":" + line;
    }
}

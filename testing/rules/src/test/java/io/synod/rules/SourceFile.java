// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One file of the repository, as the house rules see it.
 *
 * @param path with slashes, from the root of the repository
 * @param code without comments and literals; of a file that is not Java, the same as text
 */
record SourceFile(String path, String text, String code)
{
    /** The test doubles of a module, which are main code of the simulator. */
    private static final String DOUBLES = "/src/doubles/java/";
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package\\s+([\\w.]+)\\s*;");

    static SourceFile of(final String path, final String text)
    {
        return new SourceFile(path, text, path.endsWith(".java") ? SourceText.codeOf(text) : text);
    }

    boolean isJava()
    {
        return path.endsWith(".java");
    }

    boolean isMain()
    {
        return isJava() && !isModuleInfo() && (path.contains("/src/main/java/") || path.contains(DOUBLES));
    }

    boolean isModuleInfo()
    {
        return path.endsWith("/src/main/java/module-info.java");
    }

    boolean isTest()
    {
        return isJava() && path.contains("/src/test/java/");
    }

    boolean isCoreMain()
    {
        return path.startsWith("paxos-core/src/main/java/io/");
    }

    /** The directory of the module whose jar or tests contain a Java file. */
    String module()
    {
        return path.contains(DOUBLES) ? "testing/simulator" : path.substring(0, path.indexOf("/src/"));
    }

    String fileName()
    {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The qualified name of the file's top-level type, or of its {@code package-info}. */
    String typeName()
    {
        return packageName() + "." + fileName().replace(".java", "");
    }

    String packageName()
    {
        final Matcher matcher = PACKAGE.matcher(code);
        return matcher.find() ? matcher.group(1) : "";
    }

    /** A finding for each place where the pattern stands in the code; strings and comments never count. */
    List<Finding> findAll(final Pattern pattern, final String rule, final String instead)
    {
        return findAll(code, pattern, rule, instead);
    }

    List<Finding> findAll(final String view, final Pattern pattern, final String rule, final String instead)
    {
        final List<Finding> findings = new ArrayList<>();
        final Matcher matcher = pattern.matcher(view);
        while (matcher.find())
        {
            findings.add(new Finding(path, lineOf(matcher.start()), rule + ": " + matcher.group().strip(), instead));
        }
        return findings;
    }

    int lineOf(final int offset)
    {
        return 1 + (int)text.substring(0, offset).chars().filter(c -> c == '\n').count();
    }
}

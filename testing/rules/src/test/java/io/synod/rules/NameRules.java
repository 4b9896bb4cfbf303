// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the log from knowing the modules above it by a string: the name of a machine kind, a log's property, a class,
 * a package or an artifact. The rule collects these names from the sources of those modules.
 */
final class NameRules
{
    /** The one file that may spell the properties that the log defines. */
    private static final String RESERVED = "io.synod.spi.ReservedProperties";
    private static final Pattern CONSTANT = Pattern.compile("String (\\w+) = \"([^\"]+)\";");
    private static final Pattern PROPERTY = Pattern.compile("[pP]roperty\\((?:(\\w+)\\.)?([A-Z_]+)\\b");
    private static final Pattern WORD = Pattern.compile("\\w+(?:[.-]\\w+)*");
    private static final Pattern SEVERAL_WORDS = Pattern.compile(".*[a-z][A-Z.-].*");

    private NameRules()
    {
    }

    static List<Finding> check(final List<SourceFile> mainFiles)
    {
        final List<SourceFile> log = mainFiles.stream().filter(LayerRules::isLog).toList();
        final Set<String> names = namesOf(mainFiles.stream().filter(LayerRules::isAboveLog).toList());
        log.forEach(file -> names.remove(simpleName(file)));
        log.stream().filter(file -> RESERVED.equals(file.typeName()))
            .forEach(file -> names.addAll(constantsOf(file).values()));
        final List<String> prefixes = names.stream().filter(name -> name.endsWith(".")).toList();

        final List<Finding> findings = new ArrayList<>();
        for (final SourceFile file : log.stream().filter(each -> !RESERVED.equals(each.typeName())).toList())
        {
            SourceText.stringsOf(file.text()).forEach((offset, string) ->
            {
                if (prefixes.stream().anyMatch(string::startsWith) || mentions(string, names))
                {
                    findings.add(new Finding(file.path(), file.lineOf(offset),
                        "the log names something of a module above it: " + string,
                        "let the kind say it through a method of MachineKind, or use " + RESERVED));
                }
            });
        }
        return findings;
    }

    /** A name that is an ordinary word, such as {@code store}, counts only as a whole string. */
    private static boolean mentions(final String string, final Set<String> names)
    {
        return names.contains(string) || WORD.matcher(string).results().map(MatchResult::group)
            .flatMap(NameRules::withQualifiers)
            .anyMatch(word -> names.contains(word) && SEVERAL_WORDS.matcher(word).matches());
    }

    /** For {@code a.b.c}: {@code a}, {@code a.b} and {@code a.b.c}. */
    private static Stream<String> withQualifiers(final String word)
    {
        return IntStream.rangeClosed(1, word.length()).filter(end -> end == word.length() || word.charAt(end) == '.')
            .mapToObj(end -> word.substring(0, end));
    }

    private static Set<String> namesOf(final List<SourceFile> files)
    {
        final Set<String> names = new HashSet<>();
        final Map<String, String> constants = new HashMap<>();
        for (final SourceFile file : files)
        {
            names.add(file.packageName());
            names.add("synod-" + file.module().replace("gateways/", "gateway-").replaceFirst(".*/", ""));
            if (SEVERAL_WORDS.matcher(simpleName(file)).matches() && file.code().contains("\npublic "))
            {
                names.add(simpleName(file));
            }
            constantsOf(file).forEach((name, value) ->
            {
                constants.put(simpleName(file) + "." + name, value);
                if (name.endsWith("KIND") || ("NAME".equals(name) && file.code().contains("implements MachineKind")))
                {
                    names.add(value);
                }
            });
        }
        for (final SourceFile file : files.stream().filter(each -> each.code().contains("roperty(")).toList())
        {
            PROPERTY.matcher(file.code()).results()
                .map(
                    use -> constants.get((use.group(1) == null ? simpleName(file) : use.group(1)) + "." + use.group(2)))
                .filter(Objects::nonNull).forEach(names::add);
        }
        return names;
    }

    private static Map<String, String> constantsOf(final SourceFile file)
    {
        final Map<String, String> constants = new HashMap<>();
        CONSTANT.matcher(file.text()).results().forEach(found -> constants.put(found.group(1), found.group(2)));
        return constants;
    }

    private static String simpleName(final SourceFile file)
    {
        return file.fileName().replace(".java", "");
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.testkit.ApiSources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The marks in the code and the manual's API page agree with {@code synod.publicSources} in the poms. */
@Tag("manual")
@Tag("once")
final class ApiPageTest
{
    private static final Path ROOT = SourceTree.root();
    private static final Path PAGE = ROOT.resolve("docs/reference/api.md");
    private static final String GENERATED = "<!-- generated -->\n";
    /** The test kit cannot depend on the annotation's module, so its Javadoc carries the mark. */
    private static final Pattern MARK = Pattern.compile("(?m)^(@Internal$| \\* Internal: )");
    private static final Pattern NESTING =
        Pattern.compile("(?ms)^public record .*^    [a-z ]*(class|enum|interface|record) ");
    private static final String FIRST = "For most applications";
    private static final List<String> TIERS = List.of(FIRST, "Advanced");
    private static final Pattern LINK = Pattern.compile("\\{@link (\\w+)}");

    private static List<String> find(final String pattern, final Path module) throws IOException
    {
        return Pattern.compile(pattern).matcher(Files.readString(module.resolve("pom.xml"))).results()
            .map(found -> found.group(1)).toList();
    }

    private static List<Path> publishedModules() throws IOException
    {
        final List<Path> published = new ArrayList<>();
        for (final String module : find("<module>(.*)</module>", ROOT))
        {
            if (find("(<packaging>pom|<maven.deploy.skip>true)", ROOT.resolve(module)).isEmpty())
            {
                published.add(ROOT.resolve(module));
            }
        }
        return published;
    }

    private static boolean isMarked(final Path source) throws IOException
    {
        return MARK.matcher(Files.readString(source) + Files.readString(source.resolveSibling("package-info.java")))
            .find();
    }

    @Test
    void everyPublicTypeIsEitherListedAsApiOrMarkedInternal() throws IOException
    {
        final List<String> wrong = new ArrayList<>();
        for (final Path module : publishedModules())
        {
            final List<String> listed = ApiSources.apiTypes(module);
            for (final String type : ApiSources.publicTypes(module))
            {
                final boolean isMarked = isMarked(ApiSources.sourceOf(module, type));
                if (isMarked == listed.contains(type))
                {
                    wrong.add(type + (isMarked ? " is both" : " is neither"));
                }
            }
        }
        assertEquals("", String.join("\n", wrong), "either list a public type in synod.publicSources of its pom.xml, " +
            "or put @Internal on the type or on its package");
    }

    /** Otherwise the Javadoc tool of JDK 17 crashes, which only a release build would notice. */
    @Test
    void aRecordWithNestedTypesIsListedIfItsPackageHasApi() throws IOException
    {
        for (final Path module : publishedModules())
        {
            final List<String> listed = ApiSources.listedTypes(module);
            for (final String type : ApiSources.publicTypes(module))
            {
                final Path source = ApiSources.sourceOf(module, type);
                final boolean isInApiPackage = listed.stream()
                    .anyMatch(other -> ApiSources.sourceOf(module, other).getParent().equals(source.getParent()));
                assertTrue(listed.contains(type) || !isInApiPackage ||
                    !NESTING.matcher(Files.readString(source)).find(),
                    "add " + type + " to synod.publicSources, and tag it and its nested types @hidden");
            }
        }
    }

    /** Returns the simple names that the Javadoc of a type's package lists under a tier. */
    private static List<String> listedIn(final String tier, final Path source) throws IOException
    {
        final Matcher list = Pattern.compile("(?s)<dt>" + tier + "</dt>.*?</dd>")
            .matcher(Files.readString(source.resolveSibling("package-info.java")));
        return list.find() ? LINK.matcher(list.group()).results().map(link -> link.group(1)).toList() : List.of();
    }

    private static String simpleName(final String type)
    {
        return type.substring(type.lastIndexOf('.') + 1);
    }

    @Test
    void everyApiTypeHasOneTier() throws IOException
    {
        final List<String> wrong = new ArrayList<>();
        for (final Path module : publishedModules())
        {
            for (final String type : ApiSources.apiTypes(module))
            {
                final Path source = ApiSources.sourceOf(module, type);
                final List<String> tiers = new ArrayList<>();
                for (final String tier : TIERS)
                {
                    listedIn(tier, source).stream().filter(simpleName(type)::equals).forEach(name -> tiers.add(tier));
                }
                if (tiers.size() != 1)
                {
                    wrong.add(type + " has the tiers " + tiers + ": list it once in its package-info, under " + TIERS);
                }
            }
        }
        assertEquals("", String.join("\n", wrong));
    }

    @Test
    void theFirstTierIsWhatTheMainGuidesUse() throws IOException
    {
        final Set<String> used = GuideTypes.simpleNames();
        final List<String> wrong = new ArrayList<>();
        for (final Path module : publishedModules())
        {
            for (final String type : ApiSources.apiTypes(module))
            {
                final boolean isFirst = listedIn(FIRST, ApiSources.sourceOf(module, type)).contains(simpleName(type));
                if (isFirst != used.contains(simpleName(type)))
                {
                    wrong.add(type + (isFirst ? " is in no main guide" : " is missing from the first tier"));
                }
            }
        }
        assertEquals("", String.join("\n", wrong), "change the type's tier in its package-info, or change the guide");
    }

    private static String tableOf(final String tier) throws IOException
    {
        final StringBuilder table = new StringBuilder("| Artifact | Package | Types |\n|---|---|---|\n");
        for (final Path module : publishedModules())
        {
            final Map<String, List<String>> packages = new TreeMap<>();
            for (final String type : ApiSources.apiTypes(module))
            {
                if (listedIn(tier, ApiSources.sourceOf(module, type)).contains(simpleName(type)))
                {
                    packages.computeIfAbsent(type.substring(0, type.lastIndexOf('.')), name -> new ArrayList<>())
                        .add(simpleName(type));
                }
            }
            String artifact = " `" + find("</parent>\\s*<artifactId>(.*)</artifactId>", module).get(0) + "`";
            for (final Map.Entry<String, List<String>> types : packages.entrySet())
            {
                table.append('|').append(artifact).append(" | `").append(types.getKey()).append("` | `")
                    .append(String.join("`, `", types.getValue())).append("` |\n");
                artifact = "";
            }
        }
        return table.toString();
    }

    @Test
    void thePageListsTheApi() throws IOException
    {
        final String page = Files.readString(PAGE);
        final StringBuilder generated = new StringBuilder(page.substring(0, page.indexOf(GENERATED))).append(GENERATED);
        for (final String tier : TIERS)
        {
            generated.append("\n## ").append(tier).append("\n\n").append(tableOf(tier));
        }
        if (Boolean.getBoolean("synod.regenerate"))
        {
            Files.writeString(PAGE, generated);
        }
        assertEquals(generated.toString(), Files.readString(PAGE), "docs/reference/api.md is out of date. " +
            "Regenerate it: ./mvnw test -pl testing/rules -am -Dtest=ApiPageTest -Dsynod.regenerate=true");
    }
}

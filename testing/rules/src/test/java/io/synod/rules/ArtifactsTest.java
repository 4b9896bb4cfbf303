// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What is said in several places of the artifacts is the same. */
@Tag("manual")
@Tag("once")
final class ArtifactsTest
{
    private static final Path ROOT = SourceTree.root();

    private static List<String> find(final String pattern, final String file) throws IOException
    {
        return Pattern.compile(pattern).matcher(Files.readString(ROOT.resolve(file))).results()
            .map(found -> found.group(1)).toList();
    }

    @Test
    void theBillOfMaterialsHasEachPublishedArtifact() throws IOException
    {
        final Set<String> published = new TreeSet<>();
        for (final String module : find("<module>(.*)</module>", "pom.xml"))
        {
            final String pom = module + "/pom.xml";
            if (find("(<packaging>pom|<maven.deploy.skip>true)", pom).isEmpty())
            {
                published.addAll(find("</parent>\\s*<artifactId>(.*)</artifactId>", pom));
            }
        }
        assertEquals(published,
            find("<artifactId>(synod-.*)</artifactId>\\s*<version>.\\{project", "dist/bom/pom.xml").stream()
                .collect(Collectors.toCollection(TreeSet::new)), "change dist/bom/pom.xml");
    }

    @Test
    void theManualNamesTheVersionOfThisBuild() throws IOException
    {
        final String version = find("<revision>(.*)</revision>", "pom.xml").get(0);
        assertEquals(
            List.of(version, version), find("(?:<version>|synod-node:)([^<\"]*)", "docs/getting-started.md"));
    }
}

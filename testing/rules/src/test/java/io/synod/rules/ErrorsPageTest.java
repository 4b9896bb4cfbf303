// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.failure.Reason;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The manual's page on errors has a cause and a remedy for every {@link Reason}. */
@Tag("manual")
@Tag("once")
final class ErrorsPageTest
{
    private static final String PAGE = "docs/programming/errors.md";
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| [^|\\n]+ \\| [^|\\n]+ \\|$");

    /** Returns the reasons in the tables between a heading and the next one, sorted by name. */
    private static List<String> listedUnder(final String heading) throws IOException
    {
        return Stream.of(Files.readString(SourceTree.root().resolve(PAGE)).split("(?m)^#+ "))
            .filter(section -> section.startsWith(heading + "\n"))
            .flatMap(section -> ROW.matcher(section).results())
            .map(row -> row.group(1)).sorted().toList();
    }

    @Test
    void everyTransientReasonHasOneRow() throws IOException
    {
        assertEquals(Stream.of(Reason.values()).filter(Reason::isTransient).map(Reason::name).sorted().toList(),
            listedUnder("Transient reasons"), "update " + PAGE);
    }

    @Test
    void everyOtherReasonHasOneRow() throws IOException
    {
        assertEquals(Stream.of(Reason.values()).filter(each -> !each.isTransient()).map(Reason::name).sorted().toList(),
            listedUnder("Other reasons"), "update " + PAGE);
    }
}

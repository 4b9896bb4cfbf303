// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.options.Option;
import io.synod.tools.cli.GatewayOptions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

/**
 * The tables of the manual's options page are generated from the declarations; the text between them is written by
 * hand. This test is in this module because it also needs the options of the gateways.
 */
@Tag("manual")
@Tag("once")
final class OptionsPageTest
{
    private static final Path PAGE = Path.of("..", "docs", "reference", "options.md");
    private static final Pattern TABLE = Pattern.compile("<!-- generated: (\\w+) -->\\n(?:\\n\\|.*\\n(?:\\|.*\\n)*)?");
    private static final String HOW_TO_REGENERATE = "docs/reference/options.md differs from NodeOptions and " +
        "GatewayOptions. Regenerate it: ./mvnw test -pl tools -am -Dtest=OptionsPageTest -Dsynod.regenerate=true";

    /** A table for each prefix, and one each for members' options without a prefix and for clients' options. */
    private static Map<String, List<Option<?>>> tables()
    {
        final List<Option<?>> ofServer = new ArrayList<>(NodeOptions.ofMember());
        ofServer.addAll(GatewayOptions.all());
        final Map<String, List<Option<?>>> tables = new LinkedHashMap<>();
        for (final Option<?> option : ofServer)
        {
            final int dot = option.name().indexOf('.');
            tables.computeIfAbsent(dot < 0 ? "member" : option.name().substring(0, dot), name -> new ArrayList<>())
                .add(option);
        }
        tables.put("client", NodeOptions.ofClient().stream().filter(option -> !ofServer.contains(option)).toList());
        return tables;
    }

    private static String row(final Option<?> option)
    {
        return "| `" + option.name() + "` | " + option.defaultText() + " | " + option.rangeText() + " | " +
            (option.isAdvanced() ? "*Advanced.* " : "") + option.description() +
            (option.isReloadable() ? " *Reloadable.*" : "") + " |\n";
    }

    @Test
    void thePageHasTheDeclaredOptions() throws IOException
    {
        final String page = Files.readString(PAGE).replace("\r\n", "\n");
        final Map<String, List<Option<?>>> tables = tables();
        final String generated = TABLE.matcher(page).replaceAll(match ->
        {
            final List<Option<?>> options = tables.remove(match.group(1));
            assertNotNull(options, "no options for the table " + match.group(1));
            return Matcher.quoteReplacement("<!-- generated: " + match.group(1) + " -->\n\n" +
                "| option | default | values | description |\n|---|---|---|---|\n" +
                options.stream().map(OptionsPageTest::row).collect(Collectors.joining()));
        });
        assertEquals(Set.of(), tables.keySet(), "the page needs a line <!-- generated: NAME --> for each of these");
        if (Boolean.getBoolean("synod.regenerate"))
        {
            Files.writeString(PAGE, generated);
        }
        else
        {
            assertEquals(List.of(), linesMissingFrom(page, generated), HOW_TO_REGENERATE);
            assertEquals(generated, page, HOW_TO_REGENERATE);
        }
    }

    private static List<String> linesMissingFrom(final String page, final String generated)
    {
        return generated.lines().filter(line -> !page.contains(line)).toList();
    }
}

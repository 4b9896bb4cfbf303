// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.tools.ManualPage.Command;

/**
 * A line of {@code rules.txt}: how the commands of a page that contain a text are run, or why they are not.
 *
 * @param argument what follows the arrow.
 */
record ManualRule(String page, Kind kind, String text, String argument)
{
    private static final Pattern LINE = Pattern.compile(" +(\\S+) (.+?) => (\\S.*)");

    /** CONTRIBUTING.md describes each. */
    enum Kind
    {
        EXCUSE, EXCUSE_BLOCK, BEFORE, SERVES, INTERRUPT, RETRY, EXITS
    }

    static List<ManualRule> all() throws IOException
    {
        return parse(Files.readString(Path.of("rules.txt")));
    }

    static List<ManualRule> parse(final String file)
    {
        final List<ManualRule> rules = new ArrayList<>();
        String page = "";
        for (final String line : file.lines().filter(each -> !each.isBlank() && !each.startsWith("#")).toList())
        {
            final Matcher rule = LINE.matcher(line);
            if (!line.startsWith(" "))
            {
                page = line;
            }
            else if (rule.matches())
            {
                final Kind kind = Kind.valueOf(rule.group(1).toUpperCase(Locale.ROOT).replace('-', '_'));
                rules.add(new ManualRule(page, kind, rule.group(2), rule.group(3)));
            }
            else
            {
                throw new IllegalArgumentException("rules.txt: '" + line + "' must be 'RULE TEXT => ARGUMENT'");
            }
        }
        return rules;
    }

    boolean appliesTo(final Command command)
    {
        return command.place().startsWith(page + ":") && command.text().contains(text);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.bench.run.harness.Scenario;

/** Copies the tables of reports into the manual, so that nobody types a figure. */
@Command(
    name = "tables",
    description = "Fills a page's tables from reports of bench compare. Each block from <!-- table: TITLE --> to " +
        "<!-- end --> gets the section of a report with that title, and the report's machine and command.")
final class TablesCommand extends Scenario
{
    private static final Pattern SECTION = Pattern.compile("(?ms)^## (.*?)\n\n(.*?)(?=^## |\\z)");
    private static final Pattern BLOCK = Pattern.compile("(?s)(<!-- table: (.*?) -->\n).*?(<!-- end -->)");
    /** The options whose values are directories of the machine that has run the benchmark. */
    private static final Pattern DIRECTORY = Pattern.compile("(--(?:out|older|contenders))[ =][^ `]+");

    @Option(names = "--page", paramLabel = "FILE", description = "The page to change (default: ${DEFAULT-VALUE}).")
    private Path page = Path.of("docs", "internals", "benchmarks.md");

    @Parameters(arity = "1..*", paramLabel = "REPORT", description = "The report.md of a run.")
    private List<Path> reports;

    @Override
    protected void run() throws IOException
    {
        String text = read(page);
        for (final Path report : reports)
        {
            final Map<String, String> tables = tables(read(report));
            require(BLOCK.matcher(text).results().anyMatch(block -> tables.containsKey(block.group(2))),
                report + " has no table that " + page + " shows: name a report of bench compare");
            text = BLOCK.matcher(text).replaceAll(block -> Matcher.quoteReplacement(tables.containsKey(block.group(2)) ?
                block.group(1) + tables.get(block.group(2)) + block.group(3) : block.group()));
        }
        Files.writeString(page, text);
    }

    /** Returns each section of a report by its title, followed by where it was measured. */
    private static Map<String, String> tables(final String report)
    {
        final Map<String, String> sections = new HashMap<>();
        SECTION.matcher(report).results().forEach(each -> sections.put(each.group(1), each.group(2).strip()));
        // The method starts with the release and the machine. Its second paragraph is the command.
        final String[] method = sections.getOrDefault("Method", "").split("\n\n", -1);
        if (method.length < 2)
        {
            return Map.of();
        }
        final String origin = method[0].split("\\. ", 2)[0] + ": " + DIRECTORY.matcher(method[1]).replaceAll("$1 DIR");
        sections.replaceAll((title, table) -> "\n" + table + "\n\n" + origin + "\n\n");
        return sections;
    }

    private static String read(final Path file) throws IOException
    {
        require(Files.isRegularFile(file), file + " is no file: check the path, from the root of the checkout");
        return Files.readString(file);
    }
}

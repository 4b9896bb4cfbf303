// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.tools.ManualPage.Command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The real option parsers accept each synod command of the manual, including those that no test can run. */
@Tag("manual")
@Tag("once")
final class ManualSyntaxTest
{
    private static List<Command> commandsOfBlocks() throws IOException
    {
        return ManualPage.all().stream().flatMap(page -> page.shellBlocks().stream()).flatMap(List::stream).toList();
    }

    static List<String> errors(
        final Stream<Command> commands, final Function<List<String>, Optional<String>> check)
    {
        return commands.flatMap(command -> CommandParsers.invocations(command.text()).stream()
            .flatMap(arguments -> check.apply(arguments).stream()).map(error -> command.place() + ": " + error))
            .toList();
    }

    @Test
    void theCommandsOfAllBlocksAreParsed() throws IOException
    {
        final List<Command> commands = commandsOfBlocks();
        assertTrue(commands.stream().filter(each -> !CommandParsers.invocations(each.text()).isEmpty()).count() > 30);
        assertEquals(List.of(), errors(commands.stream(), CommandParsers::parse));
    }

    @Test
    void theTextMentionsOnlyCommandsAndOptionsThatExist() throws IOException
    {
        assertEquals(List.of(), errors(
            ManualPage.all().stream().flatMap(page -> page.mentions().stream()), CommandParsers::findUnknownName));
    }

    @Test
    void everyRuleAppliesToACommand() throws IOException
    {
        final List<Command> commands = commandsOfBlocks();
        assertEquals(List.of(),
            ManualRule.all().stream().filter(rule -> commands.stream().noneMatch(rule::appliesTo)).toList(),
            "remove or correct these in testing/manual/rules.txt");
    }

    @Test
    void mistakesAreFoundWhereverACommandStands()
    {
        final ManualPage page = new ManualPage("new.md", """
            Run `synod topic mend NAME`, `synod tail --from N` or `synod tail --form N`.
            ```
            systemctl start synod && cd synod
            runuser -u synod -- synod restore FILE --wrong   # a comment
            for id in 0 1; do
                echo 'a|b' | ./synod append --members $M \\
                    --timeout 1w > out
            done
            ./synod etcd import
            ```
            ```text
            synod wrong
            ```
            """);

        assertEquals(List.of("new.md:1: unknown command mend", "new.md:1: unknown option --form"),
            errors(page.mentions().stream(), CommandParsers::findUnknownName));
        assertEquals(List.of("new.md:4: Unknown option", "new.md:5: Invalid value", "new.md:9: Missing required"),
            errors(page.shellBlocks().stream().flatMap(List::stream), CommandParsers::parse).stream()
                .map(error -> error.replaceFirst("(\\S+ \\w+ \\w+).*", "$1")).toList());
    }
}

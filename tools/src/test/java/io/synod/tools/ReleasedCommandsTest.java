// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import io.synod.tools.cli.Exit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Scripts that were written for a release go on: its commands, their options and the exit codes are there. */
class ReleasedCommandsTest
{
    @Test
    void commandsAndOptionsOfTheReleaseAreThere() throws IOException
    {
        final Set<String> today = new HashSet<>();
        addAll("", SynodCommand.commandLine(), today);
        final List<String> missing = new ArrayList<>();
        String command = "";
        for (final String line : Files.readAllLines(Path.of("src/test/resources/released/commands.txt")))
        {
            command = line.startsWith(" ") ? command : line;
            final String wanted = line.startsWith(" ") ? command + " " + line.strip() : line;
            if (!today.contains(wanted))
            {
                missing.add(wanted);
            }
        }
        assertEquals(List.of(), missing, "of a command, an option with the number of its values");
    }

    @Test
    void exitCodesMeanWhatTheyMeant()
    {
        assertEquals(List.of(0, 1, 2, 3, 4, 5, 75, 127), List.of(Exit.OK, Exit.FINDING, Exit.USAGE, Exit.UNREACHABLE,
            Exit.REMOVED, Exit.INCOMPLETE, Exit.LATER, Exit.FAULT));
    }

    private static void addAll(final String above, final CommandLine command, final Set<String> into)
    {
        final CommandSpec spec = command.getCommandSpec();
        final String path = (above + " " + spec.name()).strip();
        into.add(path);
        for (final OptionSpec option : spec.options())
        {
            for (final String name : option.names())
            {
                into.add(path + " " + name + " " + (option.arity().max() == 0 ? "flag" : option.arity().toString()));
            }
        }
        for (final PositionalParamSpec parameter : spec.positionalParameters())
        {
            into.add(path + " parameter " + parameter.index() + " " + parameter.arity());
        }
        new LinkedHashSet<>(command.getSubcommands().values()).forEach(below -> addAll(path, below, into));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

/** The released commands that {@code ReleasedCommandsTest} cannot see, because they are in the gateways' jars. */
final class ReleasedGatewayCommandsTest
{
    @Test
    void commandsAndOptionsOfTheReleaseAreThere() throws IOException
    {
        CommandLine command = null;
        for (final String line : Files.readAllLines(Path.of("src/test/resources/released/commands.txt")))
        {
            final String[] words = line.strip().split(" ");
            if ("synod".equals(words[0]))
            {
                command = CommandParsers.parserOf(words[1]);
                for (int i = 1; i < words.length; i++)
                {
                    command = command.getSubcommands().get(words[i]);
                    assertNotNull(command, line);
                }
            }
            else if ("parameter".equals(words[0]))
            {
                assertEquals(words[2],
                    command.getCommandSpec().positionalParameters().get(Integer.parseInt(words[1])).arity().toString());
            }
            else
            {
                final OptionSpec option = command.getCommandSpec().findOption(words[0]);
                assertNotNull(option, line);
                assertEquals(words[1], option.arity().max() == 0 ? "flag" : option.arity().toString(), line);
            }
        }
    }
}

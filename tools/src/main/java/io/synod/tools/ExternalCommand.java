// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

import io.synod.protocol.ConfigException;

/**
 * A placeholder for a command that is not in synod.jar. The gateways, for example, are left out because their libraries
 * are several times larger than that jar. The {@code synod} script starts such a command from the right jar, so this
 * placeholder runs only without the script. It reports how to start the real command.
 */
@Command
final class ExternalCommand implements Callable<Integer>
{
    private final String where;

    @Unmatched
    private List<String> arguments = new ArrayList<>();

    private ExternalCommand(final String where)
    {
        this.where = where;
    }

    /** Creates a placeholder. {@code where} is its error message, with {@code %s} standing for the arguments. */
    static CommandLine of(final String description, final String where)
    {
        final CommandLine command = new CommandLine(new ExternalCommand(where));
        command.getCommandSpec().usageMessage().description(description);
        return command;
    }

    @Override
    public Integer call()
    {
        throw new ConfigException(where.formatted(
            arguments.stream().map(argument -> " " + argument).collect(Collectors.joining())));
    }
}

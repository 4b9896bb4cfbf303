// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * Runs a command unless an option such as {@code --set NAME=VALUE} repeats a name. picocli rejects other repeated
 * options itself, but here it would keep the last value.
 */
public final class UniqueNames implements IExecutionStrategy
{
    @Override
    public int execute(final ParseResult parsed)
    {
        for (ParseResult command = parsed; command != null; command = command.subcommand())
        {
            command.matchedOptionsSet().stream().filter(option -> option.typeInfo().isMap())
                .forEach(UniqueNames::check);
        }
        return new RunLast().execute(parsed);
    }

    private static void check(final OptionSpec option)
    {
        // Names and values alternate. The message has no value, because it may be a secret.
        final List<String> parts = option.stringValues();
        final Set<String> names = new HashSet<>();
        for (int i = 0; i < parts.size(); i += 2)
        {
            if (!names.add(parts.get(i)))
            {
                throw new ParameterException(option.command().commandLine(),
                    option.longestName() + " " + parts.get(i) + " is given twice: remove one of them");
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

import io.synod.bench.run.BenchCommand;
import io.synod.etcd.command.EtcdCommand;
import io.synod.zookeeper.command.ZooKeeperCommand;

/** Finds the synod commands in a line of shell, and checks them with the real parsers, without running them. */
final class CommandParsers
{
    private static final Pattern TOKEN = Pattern.compile("\\d?[<>]+|[|&;()\n]|(?:'[^']*'|\"[^\"]*\"|[^\\s|&;()<>])+");
    private static final Pattern END = Pattern.compile("\\d?[<>]+|[|&;()\n]");
    private static final Pattern BEFORE_PROGRAM = Pattern.compile("[|&;(\n]|--|\\w+=.*|do|then|until|if|sudo|exec");

    private CommandParsers()
    {
    }

    /** The arguments of each synod command. The container image {@code synod:VERSION} also takes them. */
    static List<List<String>> invocations(final String shell)
    {
        final List<String> tokens = TOKEN.matcher(shell.replace("\\\n", " ").replaceAll("(?m)(^|\\s)#.*", ""))
            .results().map(MatchResult::group).toList();
        final List<List<String>> invocations = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++)
        {
            final boolean isProgram = i == 0 || BEFORE_PROGRAM.matcher(tokens.get(i - 1)).matches();
            final boolean isOtherProgram = i >= 2 && tokens.get(i - 2).equals("--entrypoint");
            if (!isOtherProgram && tokens.get(i).matches(isProgram ? "(\\./)?synod" : "\\./synod|synod:VERSION"))
            {
                invocations.add(tokens.stream().skip(i + 1L).takeWhile(END.asMatchPredicate().negate())
                    .map(word -> word.replaceAll("['\"]", "").replaceAll("\\$\\w+", "0")).toList());
            }
        }
        return invocations;
    }

    /** The error for complete arguments, if any. */
    static Optional<String> parse(final List<String> arguments)
    {
        final String[] args = arguments.toArray(String[]::new);
        try
        {
            parserOf(args.length == 0 ? "" : args[0]).parseArgs(args);
            return Optional.empty();
        }
        catch (final ParameterException ex)
        {
            return Optional.of(ex.getMessage());
        }
    }

    /** The first unknown command or option of arguments that may be incomplete and have placeholders, if any. */
    static Optional<String> findUnknownName(final List<String> arguments)
    {
        CommandLine command = parserOf(arguments.get(0));
        boolean hasOptions = false;
        for (final String word : arguments)
        {
            if (word.startsWith("--"))
            {
                hasOptions = true;
                if (command.getCommandSpec().findOption(word.replaceFirst("=.*", "")) == null)
                {
                    return Optional.of("unknown option " + word);
                }
            }
            else if (!hasOptions && !command.getSubcommands().isEmpty() && word.matches("[a-z-]+"))
            {
                command = command.getSubcommands().get(word);
                if (command == null)
                {
                    return Optional.of("unknown command " + word);
                }
            }
        }
        return Optional.empty();
    }

    /** The parser of the jar that the script {@code synod} chooses for a command. */
    static CommandLine parserOf(final String command)
    {
        return switch (command)
        {
            case "etcd" -> below(command, new EtcdCommand());
            case "zookeeper" -> below(command, new ZooKeeperCommand());
            case "bench" -> below(command, new BenchCommand()).setCaseInsensitiveEnumValuesAllowed(true);
            default -> SynodCommand.commandLine(command);
        };
    }

    private static CommandLine below(final String name, final Object command)
    {
        return new CommandLine(new SynodCommand()).addSubcommand(name, command);
    }
}

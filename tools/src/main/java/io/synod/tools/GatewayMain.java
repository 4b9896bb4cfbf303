// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.Arrays;
import java.util.function.Supplier;

import picocli.CommandLine;

import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.StandardOutput;
import io.synod.tools.cluster.GatewayCommand;
import io.synod.tools.cluster.Hangup;

/**
 * The entry point of a gateway's jar. It runs either the gateway's command, or {@code synod node}, which can run the
 * gateway inside a member.
 */
public final class GatewayMain
{
    private GatewayMain()
    {
    }

    /**
     * Runs a command, and exits with its code. If the first argument is {@code node}, that command runs. Otherwise the
     * arguments are the gateway's options, optionally preceded by the gateway's name.
     */
    public static void run(final String name, final Supplier<GatewayCommand> command, final String... args)
    {
        if (args.length > 0 && "node".equals(args[0]))
        {
            SynodCommand.main(args);
            return;
        }
        final String[] rest = withoutName(name, args);
        // Only the server should survive SIGHUP. Subcommands such as import must exit when their terminal is closed.
        if (rest.length == 0 || rest[0].startsWith("-"))
        {
            Hangup.defer();
        }
        System.exit(StandardOutput.execute(() -> newCommandLine(command.get()), rest));
    }

    /** Runs the gateway's command in this process, and returns its exit code. */
    public static int execute(final String name, final GatewayCommand command, final String... args)
    {
        return Mistakes.execute(newCommandLine(command), withoutName(name, args));
    }

    private static CommandLine newCommandLine(final GatewayCommand command)
    {
        return SynodCommand.withCommonSyntax(new CommandLine(command));
    }

    private static String[] withoutName(final String name, final String... args)
    {
        return args.length > 0 && name.equals(args[0]) ? Arrays.copyOfRange(args, 1, args.length) : args;
    }
}

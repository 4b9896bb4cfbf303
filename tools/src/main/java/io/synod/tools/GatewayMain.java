// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.Arrays;
import java.util.function.Supplier;

import picocli.CommandLine;

import io.synod.tools.cluster.GatewayCommand;
import io.synod.tools.cluster.Mistakes;
import io.synod.tools.cluster.StandardOutput;

/** Runs the commands of a jar with a gateway: its own, and {@code synod node}, which may have the gateway beside. */
public final class GatewayMain
{
    private GatewayMain()
    {
    }

    /**
     * Ends the process with the exit code of the command. The arguments are the gateway's options, with or without its
     * name before them; or {@code node} and the options of that command.
     */
    public static void run(final String name, final Supplier<GatewayCommand> command, final String... args)
    {
        if (args.length > 0 && "node".equals(args[0]))
        {
            // This jar has all of the other one, and what the option for this gateway needs.
            SynodCommand.main(args);
            return;
        }
        System.exit(StandardOutput.execute(() -> newCommandLine(command.get()), withoutName(name, args)));
    }

    /** Runs the gateway's command in this process, and returns its exit code. */
    public static int execute(final String name, final GatewayCommand command, final String... args)
    {
        return Mistakes.execute(newCommandLine(command), withoutName(name, args));
    }

    private static CommandLine newCommandLine(final GatewayCommand command)
    {
        final Mistakes mistakes = new Mistakes();
        return new CommandLine(command).setParameterExceptionHandler(mistakes).setExecutionExceptionHandler(mistakes);
    }

    private static String[] withoutName(final String name, final String... args)
    {
        return args.length > 0 && name.equals(args[0]) ? Arrays.copyOfRange(args, 1, args.length) : args;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The base of all commands: help, version, and error reporting. {@link #call} returns the exit code. The writers for
 * standard output and error flush each line.
 */
@Command(mixinStandardHelpOptions = true, versionProvider = ToolVersion.class, abbreviateSynopsis = true)
public abstract class ToolCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    protected final CommandLine commandLine()
    {
        return spec.commandLine();
    }

    protected final PrintWriter out()
    {
        return commandLine().getOut();
    }

    public final int printError(final String line)
    {
        return printError(line, Exit.FINDING);
    }

    /** Prints a line to standard error, prefixed with the command's name, and returns the exit code. */
    public final int printError(final String line, final int exitCode)
    {
        final PrintWriter err = commandLine().getErr();
        err.println(spec.qualifiedName() + ": " + line);
        return exitCode;
    }

    /**
     * Warns that each of these options is ignored, if it was given. Use it only where the manual allows the
     * combination. For a new option that cannot take effect, throw a {@link #mistake} instead.
     */
    protected final void warnIgnored(final String reason, final String... options)
    {
        for (final String option : options)
        {
            if (commandLine().getParseResult().hasMatchedOption(option))
            {
                printError("warning: " + option + " is ignored " + reason);
            }
        }
    }

    /** Throws a usage error if an option is below 1. The value is null if the option was not given. */
    protected final void requirePositive(final String option, final Long value)
    {
        if (value != null && value < 1)
        {
            throw mistake(option + "=" + value + " must be at least 1");
        }
    }

    /** Creates the exception for a usage error. */
    protected final ParameterException mistake(final String message)
    {
        return new ParameterException(commandLine(), message);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.PrintWriter;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base of all commands: help, version, and error reporting. */
@Command(mixinStandardHelpOptions = true, versionProvider = ToolVersion.class, abbreviateSynopsis = true)
public abstract class ToolCommand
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

    /** Prints an error, and returns {@link Exit#FINDING}. */
    public final int complain(final String line)
    {
        return complain(line, Exit.FINDING);
    }

    /** Prints a line to standard error, prefixed with the command's name, and returns the exit code. */
    public final int complain(final String line, final int exitCode)
    {
        final PrintWriter err = commandLine().getErr();
        err.println(spec.qualifiedName() + ": " + line);
        err.flush();
        return exitCode;
    }

    /**
     * Warns about each of these options that was given. Use it for combinations that an earlier release accepted, and
     * whose exit code must not change. A new option that cannot take effect is a {@link #mistake}.
     */
    protected final void warnIgnored(final String reason, final String... options)
    {
        for (final String option : options)
        {
            if (commandLine().getParseResult().hasMatchedOption(option))
            {
                complain("warning: " + option + " is ignored " + reason);
            }
        }
    }

    /** Creates the exception for a usage error. */
    protected final ParameterException mistake(final String message)
    {
        return new ParameterException(commandLine(), message);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.function.IntSupplier;

import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.journal.StorageFault;
import io.synod.protocol.ConfigException;

/** Prints the errors of commands: one line for a user's mistake, and a stack trace only for a fault in Synod. */
public final class Mistakes implements IExecutionExceptionHandler, IParameterExceptionHandler
{
    /**
     * Runs a command. Also turns an {@link Error} into an exit code. Otherwise picocli would rethrow it, and threads
     * that the command has started would then keep the process alive.
     */
    public static int execute(final CommandLine commandLine, final String... args)
    {
        try
        {
            return commandLine.execute(args);
        }
        catch (final Error ex)
        {
            print(ex, commandLine.getErr());
            return Exit.FAULT;
        }
    }

    private static void print(final Error error, final PrintWriter err)
    {
        try
        {
            if (error instanceof OutOfMemoryError)
            {
                err.println("synod: " + error + ": give the JVM more memory, as with " +
                    "SYNOD_JAVA_OPTS=-Xmx1g");
            }
            else
            {
                error.printStackTrace(err);
            }
        }
        catch (final OutOfMemoryError again)
        {
            // The exit code still reports the fault.
            return;
        }
    }

    @Override
    public int handleExecutionException(
        final Exception problem, final CommandLine commandLine, final ParseResult parseResult)
    {
        final PrintWriter err = commandLine.getErr();
        err.println(commandLine.getCommandSpec().qualifiedName() + ": " + messageOf(problem));
        if (!needsNoStackTrace(problem))
        {
            problem.printStackTrace(err);
        }
        return exitCodeOf(problem, commandLine);
    }

    /** Suggests names similar to an unknown one. Does not print the whole help, which would hide the error. */
    @Override
    public int handleParseException(final ParameterException problem, final String[] args)
    {
        final PrintWriter err = problem.getCommandLine().getErr();
        final String name = problem.getCommandLine().getCommandSpec().qualifiedName();
        err.println(name + ": " + problem.getMessage());
        UnmatchedArgumentException.printSuggestions(problem, err);
        if (problem instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption() &&
            "append".equals(problem.getCommandLine().getCommandName()))
        {
            err.println("Commands are read from standard input or --file: echo hello | " + name + " --members ...");
        }
        err.println("'" + name + " --help' lists the options.");
        return Exit.USAGE;
    }

    /**
     * The code of {@link Exit} for an exception that has ended a command. With {@code --service}, it distinguishes
     * temporary problems from usage errors.
     */
    public static int exitCodeOf(final Throwable problem, final CommandLine commandLine)
    {
        if (problem instanceof CommandFailure failure)
        {
            return failure.exitCode;
        }
        if (isDropped(problem))
        {
            return Exit.FINDING;
        }
        if (problem instanceof ConfigException mistake)
        {
            return switch (mistake.prospect())
            {
                case WRONG -> Exit.USAGE;
                case LATER -> commandLine.getCommand() instanceof ServiceCommand command && command.isService() ?
                    Exit.LATER : Exit.USAGE;
                case REMOVED -> Exit.REMOVED;
            };
        }
        return problem instanceof UncheckedIOException ? Exit.USAGE : Exit.FAULT;
    }

    /**
     * Stops a member whose process is exiting, and returns the exit code that {@code stop} supplies. If {@code stop}
     * throws, prints a one-line error. It throws if the journal cannot be synced, as when the directory was deleted or
     * the disk has failed.
     */
    public static int stop(final IntSupplier stop, final CommandLine commandLine)
    {
        try
        {
            return stop.getAsInt();
        }
        catch (final Throwable ex)
        {
            commandLine.getErr().println(
                commandLine.getCommandSpec().qualifiedName() + ": the member did not stop cleanly: " + messageOf(ex));
            return exitCodeOf(ex, commandLine);
        }
    }

    /** The message of an exception, or its class if it has none. */
    public static String messageOf(final Throwable problem)
    {
        return problem.getMessage() == null || !needsNoStackTrace(problem) ? problem.toString() : problem.getMessage();
    }

    /** Why a file or an address cannot be used. Includes the cause's message, which may be the more useful one. */
    public static String reasonOf(final IOException problem)
    {
        final Throwable cause = problem.getCause();
        return describe(problem) +
            (cause == null || cause.getMessage() == null ? "" : ": " + cause.getMessage());
    }

    /** Describes an error without its cause. Adds an explanation if the message is only a file name. */
    public static String describe(final IOException problem)
    {
        if (problem instanceof AccessDeniedException)
        {
            return "user " + System.getProperty("user.name") + " has no permission for " + problem.getMessage();
        }
        return problem instanceof NoSuchFileException ? "there is no " + problem.getMessage() : problem.getMessage();
    }

    private static boolean isDropped(final Throwable problem)
    {
        return problem instanceof SynodException failure && failure.reason() == Reason.NO_SUCH_LOG;
    }

    private static boolean needsNoStackTrace(final Throwable problem)
    {
        return problem instanceof CommandFailure || isDropped(problem) ||
            problem instanceof ConfigException || problem instanceof StorageFault ||
            problem instanceof UncheckedIOException || problem instanceof OutOfMemoryError ||
            problem instanceof InternalError;
    }
}

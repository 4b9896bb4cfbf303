// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

import picocli.CommandLine;

/** The standard output of a command. Unlike a {@link PrintWriter}, it remembers why a write has failed. */
public final class StandardOutput extends FilterOutputStream
{
    private static final int FILE_TYPE = 0xF000;
    private static final int PIPE = 0x1000;

    private volatile IOException problem;

    private StandardOutput()
    {
        super(new FileOutputStream(FileDescriptor.out));
    }

    /**
     * Runs a command that prints to this process's standard output and error. Returns the command's exit code, or
     * {@link Exit#FINDING} if it succeeded but its output could not be written. The output is UTF-8 in every locale,
     * because the log records that commands print are mostly UTF-8 text. {@code commandLine} is a supplier because this
     * method must replace {@code System.out} before picocli captures that stream.
     */
    public static int execute(final Supplier<CommandLine> commandLine, final String... args)
    {
        final StandardOutput output = new StandardOutput();
        final PrintWriter out = writer(output);
        final PrintWriter err = writer(new FileOutputStream(FileDescriptor.err));
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        final CommandLine command = commandLine.get().setOut(out).setErr(err);
        final int exitCode = Mistakes.execute(command, args);
        out.flush();
        if (output.problem == null || isPipe())
        {
            return exitCode;
        }
        err.println(command.getCommandName() + ": the output cannot be written: " + output.problem.getMessage());
        return exitCode == Exit.OK ? Exit.FINDING : exitCode;
    }

    /**
     * Wraps a writer in a buffer, for a command that prints many lines. Unlike with a plain nested {@link PrintWriter},
     * the result's {@code checkError} also reports errors of the underlying writer, such as a closed pipe.
     */
    public static PrintWriter buffered(final PrintWriter below)
    {
        return new PrintWriter(new BufferedWriter(below))
        {
            @Override
            public boolean checkError()
            {
                flush();
                return below.checkError();
            }
        };
    }

    private static PrintWriter writer(final OutputStream stream)
    {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }

    /**
     * Whether the output is a pipe. A failed write is then no error, because the reader may stop early, as head does.
     * This checks the file type because the message of the failed write, "Broken pipe", depends on the locale.
     */
    private static boolean isPipe()
    {
        try
        {
            return ((int)Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE) == PIPE;
        }
        catch (final IOException | UnsupportedOperationException | IllegalArgumentException ex)
        {
            return false;
        }
    }

    /** Syncs the output to disk, if it is a file. */
    public static void sync() throws IOException
    {
        if (Files.isRegularFile(Path.of("/dev/stdout")))
        {
            FileDescriptor.out.sync();
        }
    }

    /** Whether the output is a terminal. False if the system does not report that. */
    public static boolean isTerminal()
    {
        try
        {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString().matches("/dev/(pts/|tty|console).*");
        }
        catch (final IOException | UnsupportedOperationException ex)
        {
            return false;
        }
    }

    @Override
    public void write(final int oneByte) throws IOException
    {
        write(new byte[]{(byte)oneByte}, 0, 1);
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int length) throws IOException
    {
        try
        {
            out.write(bytes, offset, length);
        }
        catch (final IOException ex)
        {
            problem = ex;
            throw ex;
        }
    }
}

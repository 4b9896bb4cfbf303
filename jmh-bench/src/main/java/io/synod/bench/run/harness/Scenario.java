// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import io.synod.protocol.ConfigException;

import static io.synod.bench.run.harness.Text.format;

/** The base of the benchmark commands. It prints results as they arrive, and saves them in a report file. */
@Command(mixinStandardHelpOptions = true)
public abstract class Scenario implements Callable<Integer>
{
    /** The size of a command in bytes, unless an option sets another size. */
    public static final int PAYLOAD = 100;

    @Spec
    public CommandSpec spec;

    public int exitCode;
    /** The file in which the report is saved; null if the results are only printed. */
    public Path reportFile;
    private final StringBuilder report = new StringBuilder();

    /** Checks the options, and measures. */
    protected abstract void run() throws Exception;

    @Override
    public final Integer call() throws Exception
    {
        run();
        return exitCode;
    }

    /** Rejects invalid options, which makes the command exit with 2. */
    public static void require(final boolean isValid, final String message)
    {
        if (!isValid)
        {
            throw new ConfigException(message);
        }
    }

    public static void requireRange(final String option, final Number value, final long min, final long max)
    {
        require(value.doubleValue() >= min && value.doubleValue() <= max,
            option + "=" + value + " must be in [" + min + ", " + max + "]");
    }

    public static void requirePositive(final String option, final long value)
    {
        require(value >= 1, option + "=" + value + " must be >= 1");
    }

    /** Prints a line, and adds it to the report. */
    @SuppressWarnings("AnnotateFormatMethod")
    protected final void output(final String pattern, final Object... values)
    {
        final String line = format(pattern, values).stripTrailing();
        print(line);
        save(line + "\n");
    }

    /** Prints a line that does not belong in the report. */
    public final void print(final String line)
    {
        spec.commandLine().getOut().println(line);
        spec.commandLine().getOut().flush();
    }

    /** Adds text to the report. The file is written at once, so that the results survive if the run is killed. */
    protected final void save(final String text)
    {
        report.append(text);
        try
        {
            if (reportFile != null)
            {
                Files.writeString(reportFile, report);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(reportFile + " cannot be written", ex);
        }
    }

    /** The command line as it was typed. */
    public final String command()
    {
        return spec.root().name() + " " + String.join(" ", spec.root().commandLine().getParseResult().originalArgs());
    }

    public static String machine()
    {
        return Runtime.getRuntime().availableProcessors() + " CPUs, " + System.getProperty("os.name") + " " +
            System.getProperty("os.version") + ", JDK " + System.getProperty("java.vm.version");
    }
}

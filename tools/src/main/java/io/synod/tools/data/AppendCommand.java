// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.Appender;
import io.synod.client.loop.RemoteClient;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.protocol.ConfigException;
import io.synod.support.AppendPart;
import io.synod.support.SubjectText;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.LineFeed;
import io.synod.tools.cli.LineReader;
import io.synod.tools.cli.LogChoice;
import io.synod.tools.cli.StandardOutput;
import io.synod.tools.cli.StopSignal;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.TimeoutDiagnosis;

/** Appends lines as commands. */
@Command(
    name = "append",
    description = {
        "Appends each line of standard input or of a file as one command.",
        "Prints each command's sequence number in input order, or 'unknown' or 'refused' if it has none. Prints a " +
            "summary to standard error. A line ends at LF, CRLF or CR. Empty lines at the end are left out. A " +
            "refused line, such as one that is too long, stops the command."
    },
    footer = {
        "",
        "Example:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  echo hello | synod append --members $M",
        "",
        "Exit codes: 0 every line was appended; 1 a line was refused or has an unknown outcome; 2 usage " +
            "error; 3 no leader was found, and nothing was appended."
    })
public final class AppendCommand extends ClientCommand
{
    @Mixin
    private LogChoice log = new LogChoice();

    @Option(names = "--file", paramLabel = "FILE", description = "Reads this file. Default: standard input.")
    private Path file;

    @Option(
        names = "--rate",
        paramLabel = "N/s",
        description = "Lines per second. Latency is measured from each line's scheduled time. Default: as fast as " +
            "the cluster accepts them.")
    private String rate;

    @Option(names = "--quiet", description = "Prints only the summary, without sequence numbers.")
    private boolean isQuiet;

    @Option(
        names = "--subject",
        paramLabel = "SUBJECT",
        description = "Gives each command this subject, such as stock.17.")
    private String subject;

    @Option(
        names = "--unless-subject-after",
        paramLabel = "N",
        description = "Appends only if no command with --subject has a sequence above N. The input must be one line.")
    private Long unlessSubjectAfter;

    @Option(
        names = "--unless-any-after",
        paramLabel = "N",
        description = "Appends only if no command at all has a sequence above N. The input must be one line.")
    private Long unlessAnyAfter;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "Gives up after this long without an acknowledgement, for example 500ms. Default: 30s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(30);

    @Override
    public Integer call() throws InterruptedException
    {
        final Pacer pacer = new Pacer(rate == null ? 0 : Pacer.rateOf(rate));
        final AppendRun.Offer offer = offer();
        final ClientConfig config = config();
        final LineFeed lines = LineFeed.of(unlessSubjectAfter == null && unlessAnyAfter == null ? open() : oneLine());
        final PrintWriter err = commandLine().getErr();
        try (StopSignal stop = new StopSignal();
            LinePrinter printer = new LinePrinter(StandardOutput.buffered(out()), stop::isRequested);
            SynodClient client = config.connect())
        {
            final Appender appender = log.of(client, config, timeoutNs).newAppender();
            final AppendRun run = new AppendRun(appender, lines, pacer, isQuiet ? null : printer, err,
                timeoutNs, stop::isRequested, () -> TimeoutDiagnosis.probe(config));
            final int exitCode = run.run(offer);
            lines.omission().ifPresent(this::printError);
            return lines.problem() == null ? exitCode : printError(lines.problem().getMessage());
        }
    }

    private AppendRun.Offer offer()
    {
        if (unlessSubjectAfter != null && (subject == null || unlessAnyAfter != null))
        {
            throw mistake("--unless-subject-after needs --subject, and excludes --unless-any-after");
        }
        try
        {
            Optional.ofNullable(subject).ifPresent(SubjectText::bytesOf);
            Stream.of(unlessSubjectAfter, unlessAnyAfter).filter(Objects::nonNull).forEach(AppendPart::checkSequence);
        }
        catch (final IllegalArgumentException ex)
        {
            throw mistake(ex.getMessage());
        }
        if (unlessSubjectAfter != null)
        {
            return (to, line) -> to.offerUnlessSubjectAfter(unlessSubjectAfter, subject, line, 0, line.capacity());
        }
        if (unlessAnyAfter != null)
        {
            return (to, line) -> to.offerUnlessAnyAfter(unlessAnyAfter, subject, line, 0, line.capacity());
        }
        return subject == null ? AppendRun.PLAIN : (to, line) -> to.offer(subject, line, 0, line.capacity());
    }

    /** A second line would always lose to the first, so it is rejected before anything is appended. */
    private InputStream oneLine()
    {
        try (InputStream in = open())
        {
            final byte[] input = in.readNBytes(RemoteClient.MAX_BYTES + 1);
            final LineReader lines = new LineReader(new ByteArrayInputStream(input));
            final byte[] command = lines.next();
            if (command == null)
            {
                throw mistake("a condition applies to one command, but the input is empty");
            }
            for (byte[] line = lines.next(); line != null; line = lines.next())
            {
                if (line.length > 0 || command.length == 0)
                {
                    throw mistake("a condition applies to one command, but the input has several lines");
                }
            }
            return new ByteArrayInputStream(input);
        }
        catch (final IOException ex)
        {
            throw new ConfigException("the input cannot be read: " + ex.getMessage());
        }
    }

    private InputStream open()
    {
        try
        {
            return file == null ? System.in : new FileInputStream(file.toFile());
        }
        catch (final FileNotFoundException ex)
        {
            throw new ConfigException("--file " + ex.getMessage());
        }
    }
}

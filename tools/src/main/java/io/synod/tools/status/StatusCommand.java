// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.diagnosis.StatusFormat;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.NodeReport;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.TimeoutDiagnosis;

/** Prints the status of the members. */
@Command(
    name = "status",
    description = {
        "Asks all members for their status.",
        "With --dir, reads the metrics and errors that a node on this machine has written, even if the node has " +
            "stopped."
    },
    footer = {
        "",
        "Columns:",
        "  ballot      ballot of the member's leader; higher is newer",
        "  decided     last sequence that the member knows to be decided",
        "  lag         commands by which it trails the most advanced member",
        "  durability  flushed: fsync before acknowledging; written: no fsync",
        "  sessions    open sessions of appending clients",
        "  clients     connected clients, including this command",
        "  journal     bytes written, and how many are not yet synced to disk",
        "  log         first and last sequence that the member still has",
        "  files       size of the journal and of all snapshots",
        "  disk        free space, and when it runs out at the current rate",
        "",
        "Exit codes: 0 all members answered, or the node of --dir is running; 1 some did not answer, or the node is " +
            "not running; 2 usage error; 3 no member answered."
    })
public final class StatusCommand extends ClientCommand
{
    @Option(names = "--dir", paramLabel = "DIR", description = "The data directory of a node on this machine.")
    private Path directory;

    @Option(names = "--json", description = "Prints a JSON object for each member.")
    private boolean isJsonWanted;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "How long to wait for responses, such as 10s. Default: 1s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(1);

    @Override
    public Integer call() throws InterruptedException
    {
        return directory == null ? askAll(out()) : readOne(out());
    }

    private int askAll(final PrintWriter out) throws InterruptedException
    {
        final List<ClusterAdmin.Answer> answers;
        final ClientConfig config = config();
        try (ClusterAdmin admin = config.connectAdmin())
        {
            answers = admin.status(Duration.ofNanos(timeoutNs));
        }
        final long answered = answers.stream().filter(answer -> answer.status() != null).count();
        final TimeoutDiagnosis diagnosis = answered == 0 ? TimeoutDiagnosis.probe(config) : null;
        final Optional<String> cause = diagnosis == null ? Optional.empty() : diagnosis.cause();
        if (isJsonWanted)
        {
            StatusJson.print(out, answers);
        }
        else if (cause.isPresent())
        {
            StatusTable.printSilent(out, answers);
        }
        else
        {
            StatusTable.print(out, answers);
            if (answers.stream().anyMatch(answer -> answer.status() == null && !answer.isOutdated()))
            {
                out.println("timeout: a member on a busy machine may need longer than " + TimeOption.text(timeoutNs) +
                    " to respond: raise --timeout");
            }
            // Skip the advice on keys if a member answered a probe, which proves that it accepts our credentials.
            if (diagnosis == null || !diagnosis.probes().areAnyAnswered())
            {
                StatusFormat.printKeyAdvice(config.transport(), answers, out);
            }
        }
        if (answered == 0)
        {
            cause.ifPresent(this::printError);
            return Exit.UNREACHABLE;
        }
        return answered == answers.size() ? Exit.OK : Exit.FINDING;
    }

    private int readOne(final PrintWriter out)
    {
        warnIgnored("with --dir, which reads local files and asks no member",
            "--members", "--cluster-name", "--response-host", "--config", "--keys", "--set", "--timeout");
        try
        {
            final NodeReport report = NodeReport.read(directory);
            if (isJsonWanted)
            {
                StatusJson.print(out, report);
            }
            else
            {
                StatusTable.print(out, report);
            }
            return report.isRunning() ? Exit.OK : Exit.FINDING;
        }
        catch (final IOException ex)
        {
            throw new ConfigException("--dir " + directory + problemOf(ex));
        }
    }

    /** Explains why a data directory cannot be read, as the end of a sentence that begins with its path. */
    public static String problemOf(final IOException problem)
    {
        if (problem instanceof NoSuchFileException)
        {
            return " is not a node's data directory: there is no " + problem.getMessage();
        }
        if (problem instanceof AccessDeniedException)
        {
            return ": user " + System.getProperty("user.name") + " may not read " + problem.getMessage() +
                ": run this as the user that the member runs as";
        }
        return ": " + problem.getMessage();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.LogInfo;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.diagnosis.StatusFormat;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.SynodClient;
import io.synod.protocol.ConfigException;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.support.SubjectFilter;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogChoice;
import io.synod.tools.cli.SinceOption;
import io.synod.tools.cli.StandardOutput;
import io.synod.tools.cli.StopSignal;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.TimeoutDiagnosis;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;

/** Prints the commands of the log. */
@Command(
    name = "tail",
    description = {
        "Prints commands in log order, with sequence number, time, subject if any, and text.",
        "Without --follow, stops at the last command that was decided when it started. Unprintable bytes are shown " +
            "as \\xNN, and a backslash is doubled."
    },
    footer = {
        "",
        "Example:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod tail --from 100 --limit 10 --members $M",
        "  synod tail --since 10m --follow --members $M",
        "  synod tail --name audit --move --members $M",
        "",
        "Exit codes: 0 all commands were printed; 1 the members stopped responding, the next command was " +
            "truncated, no leader confirmed the end of the log, or the cluster could not find or save the position; " +
            "2 usage error; 3 no member responds."
    })
public final class TailCommand extends ClientCommand
{
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final long STOP_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final String FIRST = "first";
    /** Lists, and the wildcards of NATS, MQTT, shells and SQL. */
    private static final Pattern FOREIGN_SYNTAX = Pattern.compile("[,;| >#+?%\\[]");

    @Mixin
    private LogChoice log = new LogChoice();

    @Option(
        names = "--from",
        paramLabel = "N",
        description = "Starts at this sequence number, or with 'first' at the oldest retained command. Default: 1.")
    private String from;

    @Option(
        names = "--since",
        paramLabel = "TIME",
        converter = SinceOption.class,
        description = "Starts at the first command at or after a time (2026-03-01T14:30:00Z), or from a duration " +
            "ago (30s, 10m, 2h, 7d).")
    private Instant since;

    @Option(
        names = "--name",
        paramLabel = "NAME",
        description = "With --move: resumes where the named subscription stopped, and saves its position. --since " +
            "applies only to a new name; --from can also skip forward. Give the --subject patterns of the name's " +
            "reader. The name holds back truncation until you remove it with 'synod subscriptions remove'.")
    private String name;

    @Option(names = "--move", description = "Confirms that --name moves the subscription's position.")
    private boolean mayMove;

    @Option(names = "--follow", description = "Keeps printing new commands until you press Ctrl-C.")
    private boolean isFollowing;

    @Option(
        names = "--subject",
        paramLabel = "PATTERN",
        description = "Prints only the commands with this subject, or with a prefix such as 'stock.*'. " +
            "May be repeated.")
    private String[] patterns;

    @Option(names = "--limit", paramLabel = "N", description = "Prints at most N commands.")
    private long limit = Long.MAX_VALUE;

    @Option(names = "--json", description = "Prints a JSON object for each command; base64 if it is not UTF-8.")
    private boolean isJsonWanted;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "Gives up if no member responds for this long, for example 500ms. With --follow, applies only " +
            "at startup. Default: 10s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(10);

    @Override
    public Integer call() throws InterruptedException
    {
        final long fromSequence = fromSequence();
        requirePositive("--limit", limit);
        if (from != null && since != null)
        {
            throw mistake("--from and --since both set the start: use one of them");
        }
        checkName();
        if (patterns != null)
        {
            checkPatterns();
        }
        final ClientConfig config = config();
        try (StopSignal stop = new StopSignal())
        {
            final long reportedSequence = lastDecidedSequence(config, stop);
            if (reportedSequence < 0)
            {
                return unreachable("no member of " + config.members() + " responds; run 'synod doctor' to find the " +
                    "cause. Keys: " + StatusFormat.keyHint(config.transport()));
            }
            final int exitCode = print(config, fromSequence, reportedSequence, stop);
            if (exitCode != Exit.OK)
            {
                TimeoutDiagnosis.probe(config).cause().ifPresent(this::printError);
            }
            return exitCode;
        }
    }

    private void checkName()
    {
        if (name != null && !name.matches("[!-~]{1," + SubscriptionDescriptor.MAX_NAME_LENGTH + "}"))
        {
            throw mistake("--name must have 1 to " + SubscriptionDescriptor.MAX_NAME_LENGTH +
                " printable ASCII characters and no spaces");
        }
        if (mayMove != (name != null))
        {
            throw mistake(mayMove ? "--move needs --name" : "--name moves the subscription's position, so an " +
                "application with that name would miss the printed commands. Add --move to accept that. To only " +
                "look, use --from with the position that 'synod subscriptions' shows");
        }
    }

    private void checkPatterns()
    {
        try
        {
            SubjectFilter.of(patterns);
        }
        catch (final IllegalArgumentException ex)
        {
            throw mistake("--subject: " + ex.getMessage());
        }
        // A subject may have these characters, so such a pattern cannot be refused.
        Stream.of(patterns).filter(FOREIGN_SYNTAX.asPredicate()).forEach(pattern -> printError("--subject '" +
            pattern + "' is taken literally. To select several subjects, repeat --subject, or end a prefix with *, " +
            "as in 'stock.*'"));
    }

    private long fromSequence()
    {
        if (from == null || FIRST.equals(from))
        {
            return from == null && since == null ? 1 : TailRun.FIRST_KEPT;
        }
        try
        {
            final long sequence = Long.parseLong(from);
            requirePositive("--from", sequence);
            return sequence;
        }
        catch (final NumberFormatException ex)
        {
            throw mistake("--from=" + from + " must be the sequence of a command, or " + FIRST);
        }
    }

    /** The greatest decided sequence that a member reports; -1 if none answers. */
    private long lastDecidedSequence(final ClientConfig config, final StopSignal stop) throws InterruptedException
    {
        try (LogChoice.Admin open = log.openAdmin(config, timeoutNs))
        {
            final ClusterAdmin admin = open.admin();
            // Wait one second for all members. Wait longer only if none has answered, because a dead member must not
            // delay the output.
            List<ClusterAdmin.Answer> answers = admin.status(SECOND);
            final long deadlineNs = System.nanoTime() + timeoutNs;
            while (answers.stream().allMatch(answer -> answer.status() == null) &&
                System.nanoTime() - deadlineNs < 0 && !stop.isRequested())
            {
                if (answers.stream().allMatch(ClusterAdmin.Answer::isOutdated))
                {
                    throw new ConfigException("member " + answers.get(0).address().memberId() + " " +
                        StatusFormat.describeSilence(answers.get(0)));
                }
                answers = admin.status(SECOND);
            }
            return answers.stream().filter(answer -> answer.status() != null)
                .mapToLong(answer -> answer.status().decidedSequence).max().orElse(-1);
        }
    }

    /**
     * Asks the leader for the last decided sequence. A member's status can be far behind it, as after a restart. Empty
     * if there is no answer; the subscription reports a lasting cause, such as a missing right.
     */
    private OptionalLong confirmedSequence(final OrderedLog all, final StopSignal stop) throws InterruptedException
    {
        final CompletableFuture<Long> end = all.endSequence();
        for (long leftNs = timeoutNs; leftNs > 0 && !stop.isRequested(); leftNs -= STOP_CHECK_NS)
        {
            try
            {
                return OptionalLong.of(end.get(Math.min(leftNs, STOP_CHECK_NS), TimeUnit.NANOSECONDS) - 1);
            }
            catch (final TimeoutException ex)
            {
                // The loop checks the timeout and the stop signal.
            }
            catch (final ExecutionException ex)
            {
                break;
            }
        }
        end.cancel(false);
        return OptionalLong.empty();
    }

    private int print(
        final ClientConfig config, final long fromSequence, final long reportedSequence, final StopSignal stop)
        throws InterruptedException
    {
        final PrintWriter out = StandardOutput.buffered(out());
        try (SynodClient client = config.connect())
        {
            final OrderedLog all = log.of(client, config, timeoutNs);
            final OrderedLog opened = patterns == null ? all : all.filter(patterns);
            final Optional<LogInfo> partition =
                log.find(client, config, timeoutNs).filter(info -> TopicLogs.partitionsOf(info) > 0);
            final CommandPrinter.View view =
                partition.isPresent() ? CommandPrinter.Shown::inPartition : CommandPrinter.Shown::plain;
            final CommandPrinter printer =
                isJsonWanted ? CommandPrinter.json(out, view) : CommandPrinter.text(out, view);
            final TailRun run =
                new TailRun(opened, printer, out, this::printError, stop::isRequested, timeoutNs, isFollowing);
            if (partition.isPresent())
            {
                run.expandBatches();
            }
            if (partition.filter(info -> Compaction.isOn(info.options())).isPresent())
            {
                printError("the log of a compacted partition has only its recent commands: 'synod topic consume' " +
                    "reads all its records");
            }
            final OptionalLong end = isFollowing ? OptionalLong.of(reportedSequence) : confirmedSequence(all, stop);
            final int exitCode = read(run, fromSequence, end.orElse(reportedSequence));
            if (exitCode == Exit.OK && end.isEmpty() && !stop.isRequested())
            {
                printError("no leader confirmed the end of the log within " + TimeOption.text(timeoutNs) +
                    ", so commands after " + reportedSequence + " may be missing; run 'synod doctor'");
                return Exit.FINDING;
            }
            return exitCode;
        }
        finally
        {
            out.flush();
        }
    }

    private int read(final TailRun run, final long fromSequence, final long endSequence) throws InterruptedException
    {
        if (name != null)
        {
            return run.runNamed(name, since == null ? null : Start.time(since), fromSequence, limit, endSequence);
        }
        return since == null ?
            run.run(fromSequence, limit, endSequence) : run.runFrom(Start.time(since), limit, endSequence);
    }
}

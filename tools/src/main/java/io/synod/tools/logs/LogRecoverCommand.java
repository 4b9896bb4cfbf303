// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.logs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.LogInfo;
import io.synod.LogSurvivors;
import io.synod.NamedLogs;
import io.synod.client.catalog.RecoveryClient;
import io.synod.node.SynodClient;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.CommandClient;
import io.synod.tools.cli.CommandFailure;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogNameOption;
import io.synod.tools.cli.TimeOption;

/** Recovers named logs that have lost their majority for good, each from one surviving replica. */
@Command(
    name = "recover",
    description = {
        "Continues logs that have lost their majority for good, each from its most recent surviving replica.",
        "Acknowledged commands that only the lost replicas had are lost. Logs that have a majority are never " +
            "changed. For the main log, a partitioned store or an atomic appender, see 'synod recover'."
    },
    footer = {
        "",
        "Example:",
        "  synod log recover orders --dry-run --members $M",
        "  synod log recover orders --yes --members $M",
        "",
        "Exit codes: 0 success; 1 --yes is missing, a log cannot be recovered, or NAME needs no recovery; 2 usage " +
            "error or a missing right; 3 the cluster does not respond, and a recovery may still take effect."
    })
final class LogRecoverCommand extends ClientCommand
{
    /** How many logs are processed at once. Each of them keeps a query pending in the catalog of named logs. */
    private static final int MAX_IN_PROGRESS = 32;

    @Parameters(arity = "0..1", paramLabel = "NAME", converter = LogNameOption.class,
        description = "A log or topic. Includes all logs whose names start with NAME/.")
    private String name;

    @Option(names = "--all", description = "Recovers every log that has lost its majority.")
    private boolean isForAll;

    @Option(names = "--dry-run", description = "Only shows the survivors, and what may be lost.")
    private boolean isDryRun;

    @Option(names = "--yes", description = "Accepts the loss. Without this option, nothing is changed.")
    private boolean isConfirmed;

    @Option(names = "--from", paramLabel = "MEMBER", description = "Uses this member's replica, even if another " +
        "is more recent.")
    private Integer member;

    @Option(names = "--timeout", paramLabel = "TIME", converter = TimeOption.class,
        description = "How long to wait for each step. Default: 10m.")
    private long timeoutNs = TimeUnit.MINUTES.toNanos(10);

    private boolean hasFailed;

    @Override
    public Integer call() throws InterruptedException
    {
        if (isForAll == (name != null))
        {
            throw mistake("specify either NAME or --all");
        }
        if (isDryRun && isConfirmed)
        {
            throw mistake("specify either --dry-run or --yes");
        }
        try (CommandClient connection = CommandClient.connect(config()))
        {
            final SynodClient client = connection.client();
            final List<LogInfo> logs = select(client.logs());
            if (logs.isEmpty() && !isForAll)
            {
                return printError("there is no log, topic or store '" + name + "': see 'synod log list'");
            }
            final List<LogSurvivors> lost = forEach(logs, log -> client.logs().findSurvivors(log.name())).stream()
                .filter(found -> !found.hasMajority()).toList();
            return lost.isEmpty() && !hasFailed ? nothingToDo() : recover(client.logs(), lost);
        }
    }

    private List<LogInfo> select(final NamedLogs logs) throws InterruptedException
    {
        final long listingNs = Math.min(timeoutNs, TimeUnit.SECONDS.toNanos(30));
        return CommandFailure.await(logs.list(isForAll ? "" : name), config(), listingNs).stream()
            .filter(log -> isForAll || log.name().equals(name) || log.name().startsWith(name + "/"))
            .filter(log -> log.state() != LogInfo.State.CREATING).toList();
    }

    private int nothingToDo()
    {
        if (isForAll || isDryRun)
        {
            out().println("no log " + (isForAll ? "" : "of " + name + " ") + "has lost its majority");
            return Exit.OK;
        }
        return printError(name + " still has a majority, so nothing was changed. A replica that has stopped but is " +
            "not damaged counts: if the log does not work, run 'synod doctor'");
    }

    private int recover(final NamedLogs logs, final List<LogSurvivors> lost) throws InterruptedException
    {
        final Map<LogInfo, Integer> chosen = new LinkedHashMap<>();
        for (final LogSurvivors found : lost)
        {
            final String obstacle = RecoveryClient.obstacleOf(found.log());
            if (obstacle != null)
            {
                RecoveryMessages.describe(found, Optional.empty()).forEach(out()::println);
                fail(obstacle);
                continue;
            }
            final Optional<LogSurvivors.Replica> survivor = found.replicas().stream()
                .filter(replica -> replica.isUsable() && (member == null || member == replica.member())).findFirst();
            RecoveryMessages.describe(found, survivor).forEach(out()::println);
            survivor.ifPresentOrElse(replica -> chosen.put(found.log(), replica.member()),
                () -> fail(RecoveryMessages.noSurvivor(found, member)));
        }
        RecoveryMessages.consequences(chosen.keySet()).forEach(out()::println);
        if (isConfirmed)
        {
            forEach(List.copyOf(chosen.keySet()), log -> logs.recover(log.name(), chosen.get(log))
                .thenApply(done -> "recovered " + log.name() + " from member " + chosen.get(log)))
                .forEach(out()::println);
        }
        else if (!isDryRun && !chosen.isEmpty())
        {
            fail("nothing was changed: add --yes to accept the loss");
        }
        return hasFailed ? Exit.FINDING : Exit.OK;
    }

    private void fail(final String message)
    {
        hasFailed = true;
        printError(message);
    }

    /** Makes a request for each log, and returns the successful results. One log's failure does not stop the others. */
    private <T> List<T> forEach(final List<LogInfo> logs, final Function<LogInfo, CompletableFuture<T>> request)
        throws InterruptedException
    {
        final List<T> results = new ArrayList<>();
        final List<CompletableFuture<T>> started = new ArrayList<>();
        for (int i = 0; i < logs.size(); i++)
        {
            while (started.size() < Math.min(logs.size(), i + MAX_IN_PROGRESS))
            {
                started.add(request.apply(logs.get(started.size())));
            }
            try
            {
                results.add(CommandFailure.await(started.get(i), config(), timeoutNs));
            }
            catch (final CommandFailure ex)
            {
                if (ex.exitCode != Exit.FINDING)
                {
                    throw ex;
                }
                fail(ex.getMessage());
            }
        }
        return results;
    }
}

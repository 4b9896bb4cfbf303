// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.synod.soak.cluster.Outcome;
import io.synod.soak.ledger.Ledger;
import io.synod.soak.workloads.Parallel;
import io.synod.soak.workloads.XaTransfers;

/**
 * Checks after each procedure that no record is lost or duplicated, that every consumer has received every record, and
 * that the cluster is healthy (see docs/internals/soak.md). If a client has stopped, this class follows the advice in
 * the client's error message, as an operator would.
 */
public final class Checker
{
    static final String UNEXPLAINED = "no loss explains an error";

    private static final Pattern RESTORED_BRANCH =
        Pattern.compile("\"branch\":\"([^\"]+)\",\"resource\":\"([^\"]+)\".*\"why\":\"restored\"");

    private final Rig rig;
    private final Ledger ledger;
    /** The recovery steps that the current check has printed, so that none is printed twice. */
    private final Set<String> printed = new HashSet<>();

    public Checker(final Rig rig)
    {
        this.rig = rig;
        ledger = rig.ledger();
    }

    /** Throws if the cluster or its clients do not recover. The ledger collects the other violations. */
    public void check() throws Exception
    {
        final long startNs = System.nanoTime();
        printed.clear();
        // The procedures repair the topics of Kafka clients themselves.
        ledger.announceRepair(startNs);
        rig.await(() -> withStops(ledger.silentSince(startNs)));
        final long dueNs = System.nanoTime();
        rig.await(this::resolveBranches);
        rig.await(() -> withStops(audit(dueNs)));
        rig.awaitHealthy();
        rig.await(() -> withStops(List.of()));
        rig.requireNoDeaths();
        ledger.onChecked(startNs, System.nanoTime());
    }

    private List<String> audit(final long dueNs) throws IOException, InterruptedException
    {
        Files.writeString(rig.shell().directory().resolve("members"), rig.cluster().memberList());
        final Optional<String> failure = rig.clients().order("audit");
        if (failure.isPresent())
        {
            return List.of(failure.get());
        }
        final List<String> arrears = ledger.arrears(dueNs);
        if (!arrears.isEmpty())
        {
            rig.shell().note(String.join("\n", arrears));
        }
        return arrears;
    }

    /** Adds the stopped tasks to the problems, does what their errors recommend, and resumes them. */
    private List<String> withStops(final List<String> problems) throws Exception
    {
        final List<String> all = new ArrayList<>(problems);
        for (final ClientProcess process : rig.clientProcesses())
        {
            final List<Stop> stops = List.copyOf(process.stops.values());
            for (final Stop stop : stops)
            {
                all.add(stop.toString());
                onStop(stop);
            }
            // Several tasks may recommend the same command.
            Parallel.forEach(stops.stream().flatMap(stop -> stop.command().stream()).distinct().toList(), this::run);
            for (final Stop stop : stops)
            {
                process.stops.remove(stop.task());
                process.require("resume " + stop.task());
            }
        }
        return all;
    }

    private void onStop(final Stop stop) throws SQLException
    {
        if (ledger.recentLosses().stream().noneMatch(stop::follows))
        {
            ledger.violate(UNEXPLAINED, stop);
        }
        rig.shell().note(stop.toString());
        final String step = "  " + stop.task() + " has stopped with " + stop.reason() + "; " +
            stop.command().map(arguments -> "synod " + arguments).or(stop::statement).orElse("resuming it");
        if (printed.add(step))
        {
            rig.shell().print(step);
        }
        if (stop.command().isEmpty() && stop.statement().isPresent())
        {
            rig.database("postgres").execute(stop.statement().get());
        }
    }

    private void run(final String command) throws IOException
    {
        // If a group still has a consumer, its task stops again with the same advice.
        final Outcome outcome = rig.cluster().synod(command);
        if (!outcome.isSuccess() && !outcome.isRejectedForNow())
        {
            ledger.violate("the command that an error recommends has failed", outcome);
        }
    }

    /**
     * Commits or rolls back the XA branches whose decision a restore may have lost. Returns a problem if any branch was
     * in doubt.
     */
    private List<String> resolveBranches() throws Exception
    {
        final Outcome list = rig.cluster().synod("xa list --json");
        final List<String> commands = RESTORED_BRANCH.matcher(list.output()).results().map(branch ->
            "xa resolve " + branch.group(1) + (isCommittedElsewhere(branch.group(2)) ? " commit" : " rollback"))
            .toList();
        Parallel.forEach(commands, command ->
        {
            rig.shell().print("  synod " + command);
            rig.cluster().synod(command);
        });
        return Rig.problemOf(list);
    }

    /**
     * Whether the other of the two databases has committed rows that the given one lacks. The rows are counted several
     * times, because the databases also differ briefly while a transaction commits.
     */
    private boolean isCommittedElsewhere(final String database)
    {
        return IntStream.range(0, 10).allMatch(attempt ->
        {
            try
            {
                return XaTransfers.isCommittedElsewhere(database, (name, table) ->
                    Long.parseLong(rig.database(name).column("select count(*) from " + table).get(0)));
            }
            catch (final SQLException ex)
            {
                throw new IllegalStateException(ex);
            }
        });
    }
}

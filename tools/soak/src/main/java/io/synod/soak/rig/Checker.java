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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.synod.soak.cluster.Outcome;
import io.synod.soak.ledger.Ledger;
import io.synod.soak.workloads.XaTransfers;

/**
 * Checks after each procedure that no record is lost or duplicated, that every consumer has received every record, and
 * that the cluster is healthy (see docs/internals/soak.md). If a client has stopped, this class follows the advice in
 * the client's error message, as an operator would.
 */
public final class Checker
{
    private static final Pattern RESTORED_BRANCH =
        Pattern.compile("\"branch\":\"([^\"]+)\",\"resource\":\"([^\"]+)\".*\"why\":\"restored\"");

    private final Rig rig;
    private final Ledger ledger;
    /** The recovery steps that the current check has printed, so that none is printed twice. */
    private final Set<String> printed = new HashSet<>();
    /**
     * The count of drops and restores at the end of the check before last. A stopped client is excused only if the
     * count has grown since. The excuse lasts for two checks, because a client may notice a loss only after a lease has
     * expired.
     */
    private int lossesBeforePreviousCheck;
    private int lossesBeforeThisCheck;

    public Checker(final Rig rig)
    {
        this.rig = rig;
        ledger = rig.ledger();
    }

    /** Throws if a rule is broken. */
    public void check() throws Exception
    {
        final long startNs = System.nanoTime();
        printed.clear();
        rig.await(() -> withStops(ledger.silentSince(startNs)));
        final long dueNs = System.nanoTime();
        rig.await(this::resolveBranches);
        rig.await(() -> withStops(audit(dueNs)));
        rig.awaitHealthy();
        rig.requireNoDeaths();
        if (!ledger.violations().isEmpty())
        {
            throw new IllegalStateException("the ledger has violations");
        }
        lossesBeforePreviousCheck = lossesBeforeThisCheck;
        lossesBeforeThisCheck = rig.losses();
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
        final Set<String> commands = new HashSet<>();
        for (final Stop stop : List.copyOf(rig.clients().stops.values()))
        {
            all.add(stop.toString());
            if (!stop.namesALoss() || rig.losses() == lossesBeforePreviousCheck)
            {
                throw new IllegalStateException("no procedure explains that " + stop);
            }
            // Several tasks may recommend the same command.
            final Optional<String> command = stop.command().filter(commands::add);
            rig.shell().note(stop.toString());
            final String step = "  " + stop.task() + " has stopped with " + stop.reason() + "; " +
                command.map(arguments -> "synod " + arguments).or(stop::statement).orElse("resuming it");
            if (printed.add(step))
            {
                rig.shell().print(step);
            }
            if (command.isPresent())
            {
                all.addAll(Rig.problemOf(rig.cluster().synod(command.get())));
            }
            else if (stop.statement().isPresent())
            {
                rig.database("postgres").execute(stop.statement().get());
            }
            rig.clients().stops.remove(stop.task());
            rig.clients().require("resume " + stop.task());
        }
        return all;
    }

    /**
     * Commits or rolls back the XA branches whose decision a restore may have lost. Returns a problem if any branch was
     * in doubt.
     */
    private List<String> resolveBranches() throws IOException
    {
        final Outcome list = rig.cluster().synod("xa list --json");
        for (final MatchResult branch : RESTORED_BRANCH.matcher(list.output()).results().toList())
        {
            final String action = isCommittedElsewhere(branch.group(2)) ? " commit" : " rollback";
            rig.shell().print("  synod xa resolve " + branch.group(1) + action);
            rig.cluster().synod("xa resolve " + branch.group(1) + action);
        }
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

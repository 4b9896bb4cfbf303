// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.xa;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import io.synod.branches.BranchKeys;
import io.synod.branches.BranchRecord;
import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchRecord.Verdict;
import io.synod.branches.BranchTable;
import io.synod.failure.Reason;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.support.Causes;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.Exit;

/** Records an operator's decision about a branch of an XA transaction. */
@Command(
    name = "resolve",
    description =
    {
        "Resolves a branch that recovery cannot finish.",
        "'dismiss' stops reporting a branch whose database is gone for good, or whose heuristic outcome you have " +
            "dealt with. The verdict is kept, and is applied if the database returns.",
        "'commit' and 'rollback' decide a branch that is listed as 'restored' or 'foreign', and a running process " +
            "then finishes it. First check whether the transaction's other branches have committed."
    },
    footer =
    {
        "",
        "Rights: append and read.",
        "",
        "Example:",
        "  synod xa resolve 5f0c9a41d2e7-1k.1mv8p2c4o7h1d.3 dismiss --members $M",
        "",
        "Exit codes: 0 success; 1 no such branch, or it cannot be resolved this way; 2 wrong usage or a missing " +
            "right; 3 no leader responds."
    })
final class XaResolveCommand extends XaStoreCommand
{
    @Parameters(index = "0", paramLabel = "BRANCH", description = "The branch, from 'synod xa list'.")
    private String id;

    private String action;

    @Parameters(index = "1", paramLabel = "ACTION", description = "dismiss, commit or rollback.")
    void action(final String given)
    {
        if (!List.of("dismiss", "commit", "rollback").contains(given))
        {
            throw mistake("'" + given + "' must be dismiss, commit or rollback");
        }
        action = given;
    }

    @Override
    int run(final Store store, final List<BranchTable> tables)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        final BranchTable table = tables.stream().filter(each -> each.record(id) != null)
            .min(Comparator.comparing(each -> each.record(id).isForeign())).orElse(null);
        if (table == null || table.record(id).state() == State.FINISHED)
        {
            return printError("no branch '" + id + "' is in doubt; 'synod xa list' shows those that are");
        }
        final BranchRecord record = table.record(id);
        if (!record.isReadable())
        {
            return printError("this release cannot read the record of " + id + ": use a newer synod command");
        }
        final boolean isDismissal = "dismiss".equals(action);
        if (!isDismissal && record.verdict() != Verdict.UNKNOWN)
        {
            return printError(id + " has the verdict " + CommandText.wordOf(record.verdict()) +
                ", which cannot change, because " +
                "other branches may have followed it; use 'dismiss' if its database is gone for good");
        }
        final Optional<String> owner = isDismissal || !record.isForeign() ? Optional.empty() :
            otherApplicationOf(store, record, table.keys().application());
        if (owner.isPresent())
        {
            return printError(
                id + " belongs to the application '" + owner.get() + "', which knows its verdict: start " +
                "a process with that name and the database '" + record.resource() + "'");
        }
        final BranchRecord resolved = !isDismissal ? record.with(Verdict.valueOf(action.toUpperCase(Locale.ROOT))) :
            record.state() == State.HEURISTIC ? record.finishedAt(System.currentTimeMillis()) :
                record.with(State.DISMISSED, record.detail());
        if (!await(store.commit(table.replace(resolved))).succeeded())
        {
            return printError(id + " has just changed; check 'synod xa list', and run this again");
        }
        out().println(isDismissal ? "dismissed " + id :
            id + " has the verdict " + action + "; a running process of " + table.keys().application() +
                " will finish it");
        return Exit.OK;
    }

    /**
     * Finds the application in this store that owns the branch. It skips {@code finder}, the application that reported
     * the branch. Returns empty if there is no owner, or if the credentials are restricted to a key prefix.
     */
    private Optional<String> otherApplicationOf(final Store store, final BranchRecord record, final String finder)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        try
        {
            for (final String name : applications(store, KeyRange.prefix(BranchKeys.ROOT)))
            {
                if (!name.equals(finder) && await(store.get(new BranchKeys(name).id()))
                    .filter(found -> record.owner().startsWith(found.text() + '-')).isPresent())
                {
                    return Optional.of(name);
                }
            }
        }
        catch (final ExecutionException ex)
        {
            if (Causes.reasonOf(ex) != Reason.NOT_PERMITTED)
            {
                throw ex;
            }
        }
        return Optional.empty();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.xa;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.branches.BranchKeys;
import io.synod.branches.BranchRecord;
import io.synod.branches.BranchTable;
import io.synod.diagnosis.StatusFormat;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Store;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.JsonLines;

/** Lists the branches of XA transactions that are in doubt. */
@Command(
    name = "list",
    description =
    {
        "Lists the branches that are in doubt or have a heuristic outcome, with their age and the reason.",
        "A prepared branch without a decision is listed only once a running process has failed to roll it back. " +
            "'synod xa --help' explains the reasons.",
        "After a restore, the text output also names the consumers whose offset may have gone back."
    },
    footer =
    {
        "",
        "Rights: read.",
        "",
        "Exit codes: 0 nothing is in doubt; 1 a branch is in doubt, or the request was rejected; 2 wrong usage or a " +
            "missing right; 3 no leader responds."
    })
final class XaListCommand extends XaStoreCommand
{
    private static final String ROW = "  %-36s %-12s %-8s %-11s %s%n";

    @Option(names = "--all", description = "Also lists branches that are committing normally, finished or dismissed.")
    private boolean isAllWanted;

    @Option(names = "--json", description = "Prints a JSON object for each branch, including its Xid.")
    private boolean isJsonWanted;

    @Override
    int run(final Store store, final List<BranchTable> tables)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        if (tables.isEmpty() && !isJsonWanted)
        {
            out().println("no application keeps XA transactions in this store");
        }
        for (final BranchTable table : tables)
        {
            final Collection<BranchRecord> records = isAllWanted ? table.records() : table.inDoubt();
            if (isJsonWanted)
            {
                JsonLines.printAll(out(), records, (json, record) ->
                {
                    json.writeStringField("application", table.keys().application());
                    json.writeStringField("branch", record.id());
                    json.writeStringField("resource", record.resource());
                    json.writeStringField("verdict", CommandText.wordOf(record.verdict()));
                    json.writeStringField("why", table.reason(record));
                    json.writeNumberField("ageMs", ageMs(record));
                    json.writeStringField("detail", record.detail());
                    json.writeStringField("xid", record.xid());
                });
            }
            else
            {
                print(table, records);
                printRestoredOffsets(store, table.keys());
            }
        }
        return tables.stream().allMatch(table -> table.inDoubt().isEmpty()) ? Exit.OK : Exit.FINDING;
    }

    private void print(final BranchTable table, final Collection<BranchRecord> records)
    {
        out().println(table.keys().application() + ": " + table.inDoubt().size() + " in doubt, " + table.owners() +
            (table.owners() == 1 ? " process" : " processes") + " running");
        if (!records.isEmpty())
        {
            out().printf(ROW, "branch", "resource", "verdict", "why", "for");
        }
        for (final BranchRecord record : records)
        {
            out().printf(ROW, printable(record.id()), printable(record.resource()),
                CommandText.wordOf(record.verdict()),
                table.reason(record), record.isReadable() ? StatusFormat.duration(ageMs(record) / 1000) : "-");
            if (!record.detail().isEmpty())
            {
                out().println("    " + printable(record.detail()));
            }
        }
    }

    private void printRestoredOffsets(final Store store, final BranchKeys keys)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        final long restoredAt = await(store.capacity()).restoredAt();
        if (restoredAt == 0)
        {
            return;
        }
        final String prefix = keys.offset("");
        for (final KeyValue offset : await(store.list(KeyRange.prefix(prefix))))
        {
            if (offset.revision() <= restoredAt)
            {
                out().println("  consumer '" + printable(offset.key().substring(prefix.length())) + "' has the " +
                    "offset " + printable(offset.text()) + " from a backup, and may repeat records");
            }
        }
    }

    private static long ageMs(final BranchRecord record)
    {
        return Math.max(0, System.currentTimeMillis() - record.sinceMs());
    }
}

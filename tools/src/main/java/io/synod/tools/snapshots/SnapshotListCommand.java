// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.snapshots;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.diagnosis.StatusFormat;
import io.synod.snapshot.SnapshotDamage;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotStore;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.JsonLines;

/** Lists the snapshots of a member. */
@Command(
    name = "list",
    description = {
        "Lists a member's snapshots, newest first. The member can be running or stopped.",
        "Reads only each file's header and trailer. Use 'synod snapshot verify' to check the contents."
    },
    footer = {"", "Exit codes: 0 all can be read; 1 one is damaged; 2 usage error."})
final class SnapshotListCommand extends SnapshotFilesTool
{
    private static final String ROW = "%-26s %15s %15s %10s  %s";

    @Option(names = "--json", description = "Prints a JSON object for each snapshot.")
    private boolean isJsonWanted;

    @Override
    public Integer call()
    {
        int exitCode = Exit.OK;
        try (SnapshotStore store = open())
        {
            if (isJsonWanted)
            {
                JsonLines.printAll(out(), store.list(), (json, info) ->
                {
                    json.writeStringField("file", info.fileName());
                    json.writeNumberField("lastSequence", info.head().nextSequence() - 1);
                    json.writeNumberField("slot", info.head().slot());
                    json.writeNumberField("length", info.length());
                    json.writeNumberField("writtenMs", info.writtenMs());
                });
            }
            else
            {
                print(store.list(), out());
            }
            for (final SnapshotDamage damage : store.damaged())
            {
                exitCode = Math.max(exitCode, print(damage));
            }
        }
        return exitCode;
    }

    private static void print(final List<SnapshotInfo> snapshots, final PrintWriter out)
    {
        if (snapshots.isEmpty())
        {
            out.println("no snapshots");
            return;
        }
        out.println(String.format(ROW, "file", "last sequence", "slot", "length", "written"));
        for (final SnapshotInfo info : snapshots)
        {
            out.println(String.format(ROW, info.fileName(), StatusFormat.number(info.head().nextSequence() - 1),
                StatusFormat.number(info.head().slot()), StatusFormat.bytes(info.length()),
                Instant.ofEpochMilli(info.writtenMs())));
        }
    }
}

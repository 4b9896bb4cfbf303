// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.snapshots;

import java.time.Instant;
import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.diagnosis.StatusFormat;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotStore;
import io.synod.tools.cli.JsonLines;

/** Lists the snapshots of a member. */
@Command(
    name = "list",
    description = {
        "Lists a member's snapshots, newest first. The member can be running or stopped.",
        "Reads only each file's header and trailer. Use 'synod snapshot verify' to check the contents.",
        "The length includes a state machine's attached files, which snapshots may share."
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
        try (SnapshotStore store = open())
        {
            final List<SnapshotInfo> snapshots = store.list();
            if (isJsonWanted)
            {
                JsonLines.printAll(out(), snapshots, (json, info) ->
                {
                    json.writeStringField("file", info.fileName());
                    json.writeNumberField("lastSequence", info.head().nextSequence() - 1);
                    json.writeNumberField("slot", info.head().slot());
                    json.writeNumberField("length", info.length());
                    json.writeNumberField("attachedFiles", store.fileCount(info));
                    json.writeNumberField("writtenMs", info.writtenMs());
                });
            }
            else if (snapshots.isEmpty())
            {
                out().println("no snapshots");
            }
            else
            {
                out().println(String.format(ROW, "file", "last sequence", "slot", "length", "written"));
                snapshots.forEach(info -> out().println(String.format(ROW, info.fileName(),
                    StatusFormat.number(info.head().nextSequence() - 1), StatusFormat.number(info.head().slot()),
                    StatusFormat.bytes(info.length()), Instant.ofEpochMilli(info.writtenMs()))));
            }
            return printDamaged(store);
        }
    }
}

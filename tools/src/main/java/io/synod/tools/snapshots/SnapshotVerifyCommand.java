// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.snapshots;

import java.io.IOException;

import picocli.CommandLine.Command;

import io.synod.diagnosis.StatusFormat;
import io.synod.snapshot.SnapshotDamage;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotStore;
import io.synod.tools.cli.Exit;

/** Checks every byte of the snapshots of a member. */
@Command(
    name = "verify",
    description = "Verifies every checksum in a member's snapshots. The member can be running or stopped. " +
        "It does not check that your state machine can restore them.",
    footer = {"", "Exit codes: 0 all are intact, or there are none; 1 one is damaged; 2 usage error."})
final class SnapshotVerifyCommand extends SnapshotFilesTool
{
    @Override
    public Integer call() throws IOException
    {
        int exitCode;
        try (SnapshotStore store = open())
        {
            if (store.list().isEmpty() && store.damaged().isEmpty())
            {
                out().println("no snapshots");
            }
            exitCode = printDamaged(store);
            for (final SnapshotInfo info : store.list())
            {
                exitCode = Math.max(exitCode, verify(store, info));
            }
            if (!store.list().isEmpty())
            {
                out().println("checked: checksums only, not whether a state machine can restore these snapshots");
            }
        }
        if (omitsNamedLogs())
        {
            printError("only the main log was verified: for a named log, add --log NAME");
        }
        return exitCode;
    }

    private int verify(final SnapshotStore store, final SnapshotInfo info) throws IOException
    {
        try
        {
            store.verify(info);
            out().println("sound: snapshot " + info.fileName() + ", up to sequence " +
                StatusFormat.number(info.head().nextSequence() - 1) + ", " + StatusFormat.bytes(info.length()) +
                (store.fileCount(info) == 0 ? "" : ", attached files: " + store.fileCount(info)));
            return Exit.OK;
        }
        catch (final SnapshotDamage damage)
        {
            return print(damage);
        }
    }
}

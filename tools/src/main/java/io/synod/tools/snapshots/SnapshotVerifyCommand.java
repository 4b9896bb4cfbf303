// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.snapshots;

import java.io.IOException;
import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import io.synod.diagnosis.StatusFormat;
import io.synod.snapshot.SnapshotDamage;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotStore;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.ToolCommand;

/** Checks every byte of the snapshots of a member. */
@Command(
    name = "verify",
    description = "Verifies every checksum in a member's snapshots. The member can be running or stopped.",
    footer = {"", "Exit codes: 0 all are intact, or there are none; 1 one is damaged; 2 usage error."})
final class SnapshotVerifyCommand extends ToolCommand implements Callable<Integer>
{
    @Mixin
    private SnapshotFiles files = new SnapshotFiles();

    @Override
    public Integer call() throws IOException
    {
        int exitCode = Exit.OK;
        try (SnapshotStore store = files.open())
        {
            if (store.list().isEmpty() && store.damaged().isEmpty())
            {
                files.out().println("no snapshots");
            }
            for (final SnapshotDamage damage : store.damaged())
            {
                exitCode = Math.max(exitCode, files.print(damage));
            }
            for (final SnapshotInfo info : store.list())
            {
                exitCode = Math.max(exitCode, verify(store, info));
            }
        }
        files.out().flush();
        if (files.omitsNamedLogs())
        {
            complain("only the main log was verified: for a named log, add --log NAME");
        }
        return exitCode;
    }

    private int verify(final SnapshotStore store, final SnapshotInfo info) throws IOException
    {
        try
        {
            store.verify(info);
            files.out().println("sound: snapshot " + info.fileName() + ", up to sequence " +
                StatusFormat.number(info.head().nextSequence() - 1) + ", " + StatusFormat.bytes(info.length()));
            return Exit.OK;
        }
        catch (final SnapshotDamage damage)
        {
            return files.print(damage);
        }
    }
}

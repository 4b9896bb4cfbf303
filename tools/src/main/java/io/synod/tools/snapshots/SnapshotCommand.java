// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.snapshots;

import picocli.CommandLine.Command;

import io.synod.tools.cli.CommandGroup;

/** Shows, checks and takes snapshots of members. */
@Command(
    name = "snapshot",
    subcommands = {SnapshotListCommand.class, SnapshotVerifyCommand.class, SnapshotTakeCommand.class},
    description = {
        "Lists, verifies and takes snapshots.",
        "A snapshot replaces the log up to a given command. Members also take snapshots automatically."
    })
public final class SnapshotCommand extends CommandGroup
{
}

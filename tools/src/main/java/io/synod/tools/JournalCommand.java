// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import picocli.CommandLine.Command;

import io.synod.tools.cli.CommandGroup;

/** Reads the journal of a member without changing it. */
@Command(
    name = "journal",
    subcommands = {JournalInfoCommand.class, JournalDumpCommand.class, JournalVerifyCommand.class},
    description = {
        "Inspects a member's journal. The member can be running or stopped.",
        "Read-only: takes no lock and creates no file."
    })
final class JournalCommand extends CommandGroup
{
}

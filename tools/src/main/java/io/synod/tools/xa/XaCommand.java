// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.xa;

import picocli.CommandLine.Command;

import io.synod.tools.cli.CommandGroup;

/** Shows and resolves the branches of XA transactions that are in doubt. */
@Command(
    name = "xa",
    subcommands = {XaListCommand.class, XaResolveCommand.class},
    description = "Lists and resolves XA transaction branches of applications that use synod-xa.",
    footer =
    {
        "",
        "Why a branch is listed:",
        "  committing   its process is alive, but has been committing for over 5 s",
        "  unclaimed    it waits for a running process that has its database",
        "  unreachable  recovery cannot reach the database",
        "  attached     the connection that prepared it is still open: end it",
        "  failed       the database returns another error; recovery keeps trying",
        "  restored     a restore may have lost its decision: resolve it",
        "  foreign      another application or cluster began it, and has not finished it",
        "  heuristic    the database ended it, possibly against the verdict"
    })
public final class XaCommand extends CommandGroup
{
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import picocli.CommandLine.Command;

/** A command that only groups subcommands. If no subcommand is given, it prints its usage. */
@Command(synopsisSubcommandLabel = "COMMAND")
public abstract class CommandGroup extends ToolCommand
{
    @Override
    public Integer call()
    {
        commandLine().usage(out());
        return Exit.OK;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import picocli.AutoComplete;

/**
 * Writes the completion script of the packages. Picocli's own program would find no subcommand, because {@link
 * SynodCommand} adds them at run time.
 */
final class BashCompletion
{
    private BashCompletion()
    {
    }

    /** The only argument is the file to write. */
    public static void main(final String[] args) throws IOException
    {
        Files.writeString(Path.of(args[0]), AutoComplete.bash("synod", SynodCommand.commandLine()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

/**
 * The result of a command.
 *
 * @param command  as an operator would type it.
 * @param exitCode -1 if it did not exit in time.
 * @param output   its standard output and error.
 */
public record Outcome(String command, int exitCode, String output)
{
    public boolean isSuccess()
    {
        return exitCode == 0;
    }

    /** Returns the output, or throws if the command has failed. */
    public String orThrow()
    {
        if (!isSuccess())
        {
            throw new IllegalStateException(toString());
        }
        return output;
    }

    @Override
    public String toString()
    {
        return "'" + command + "' exited with " + exitCode + ":\n" + output.strip().indent(4).stripTrailing();
    }
}

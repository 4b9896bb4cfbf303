// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

import java.util.regex.Pattern;

/**
 * The result of a command.
 *
 * @param command  as an operator would type it.
 * @param exitCode -1 if it did not exit in time.
 * @param output   its standard output and error.
 */
public record Outcome(String command, int exitCode, String output)
{
    /** The rejections after which the manual tells the operator to wait, and to run the command again. */
    private static final Pattern TEMPORARY = Pattern.compile(
        "while it has consumers: close them, or wait|its replicas of named logs move first: run this again");

    public boolean isSuccess()
    {
        return exitCode == 0;
    }

    public boolean isRejectedForNow()
    {
        return exitCode == 1 && TEMPORARY.matcher(output).find();
    }

    /** Whether {@code synod doctor} has a finding that begins with a match of the regular expression. */
    public boolean hasFinding(final String pattern)
    {
        return exitCode == 1 && Pattern.compile("(?m)^\\d+\\. (?:" + pattern + ")").matcher(output).find();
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

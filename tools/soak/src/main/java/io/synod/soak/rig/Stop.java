// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A task of the application that has stopped with an error.
 *
 * @param task    its name.
 * @param reason  the name of the error's {@code Reason}, or NONE.
 * @param message the messages of the error and its causes.
 */
record Stop(String task, String reason, String message)
{
    /** The reasons that identify a drop or a restore as the cause of the error. */
    private static final Set<String> AFTER_LOSS =
        Set.of("NO_SUCH_LOG", "CLUSTER_REPLACED", "INVALID_POSITION", "TRUNCATED");
    private static final Pattern COMMAND = Pattern.compile("['`]synod ((?:topic repair|group reset) [^'`]+)['`]");
    private static final Pattern STATEMENT = Pattern.compile(
        "update synod_offsets set .*? where .*?(last_time_ns = (case .*? end|\\d+)|partition_id = \\d+)");

    boolean namesALoss()
    {
        return AFTER_LOSS.contains(reason);
    }

    /** The arguments of the first command that the error recommends. */
    Optional<String> command()
    {
        return COMMAND.matcher(message).results().findFirst().map(found -> found.group(1));
    }

    /** The first SQL statement that the error recommends. */
    Optional<String> statement()
    {
        return STATEMENT.matcher(message).results().findFirst().map(MatchResult::group);
    }

    @Override
    public String toString()
    {
        return task + " has stopped with " + reason + ": " + message;
    }
}

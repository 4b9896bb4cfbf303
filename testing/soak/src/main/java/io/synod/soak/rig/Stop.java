// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.synod.soak.ledger.Loss;

/**
 * A task of the application that has stopped with an error.
 *
 * @param task    its name.
 * @param reason  the name of the error's {@code Reason}, or NONE.
 * @param message the messages of the error and its causes.
 * @param logs    the logs that the error may concern. A name with a final slash stands for all that begin with it.
 */
record Stop(String task, String reason, String message, List<String> logs)
{
    /** A watch of a store and a service's events end with {@code TRUNCATED} after a restore. */
    private static final Set<String> WATCHERS = Set.of("settings-watch", "tickets-events");
    private static final Pattern COMMAND = Pattern.compile("['`]synod ((?:topic repair|group reset) [^'`]+)['`]");
    private static final Pattern STATEMENT = Pattern.compile(
        "update synod_offsets set .*? where .*?(last_time_ns = (case .*? end|\\d+)|partition_id = \\d+)");

    /** Whether the manual announces this error for that loss. */
    boolean follows(final Loss loss)
    {
        return logs.stream().anyMatch(loss::touches) && switch (reason)
        {
            case "NO_SUCH_LOG" -> loss.isDrop();
            // A JDBC sink has this reason whenever its offset does not fit its partition.
            case "CLUSTER_REPLACED" -> !loss.isDrop() || task.equals("sink");
            case "TRUNCATED" -> !loss.isDrop() && WATCHERS.contains(task);
            case "INVALID_POSITION" -> loss.keptNs() != Loss.NEVER;
            default -> false;
        };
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

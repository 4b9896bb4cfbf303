// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;

/**
 * A topic that lacks some of its logs, because they were dropped, or its creation or drop has not finished.
 *
 * @param topic       the topic's name.
 * @param missingLogs the names of the missing logs; not empty.
 */
public record TopicGap(String topic, List<String> missingLogs)
{
    private static final int MAX_NAMED = 8;

    /** Copies the list. */
    public TopicGap
    {
        missingLogs = List.copyOf(missingLogs);
    }

    /** Returns what is missing, such as "the topic 'orders' lacks the log orders/1". */
    public String problem()
    {
        final int count = missingLogs.size();
        return "the topic '" + topic + "' lacks the log" + (count == 1 ? " " : "s ") +
            String.join(", ", missingLogs.subList(0, Math.min(count, MAX_NAMED))) +
            (count > MAX_NAMED ? " and " + (count - MAX_NAMED) + " more" : "");
    }

    /** Returns the commands with which an operator can continue. */
    public String remedy()
    {
        return "run 'synod topic repair " + topic + "' to continue with empty logs in their place, or 'synod topic " +
            "drop " + topic + "' to delete the rest";
    }

    /** Returns the problem and the remedy. */
    @Override
    public String toString()
    {
        return problem() + ": " + remedy();
    }
}

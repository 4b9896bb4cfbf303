// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.synod.StateTable;

/** Counts the calls that this member has executed since its startup, for the status page. */
final class CallCounts
{
    private static final class Count
    {
        private long calls;
        private long exceptions;
    }

    private final Map<String, Count> byMethod = new HashMap<>();

    void onCall(final String method)
    {
        byMethod.computeIfAbsent(method, name -> new Count()).calls++;
    }

    void onException(final String method)
    {
        byMethod.get(method).exceptions++;
    }

    StateTable table(final String service)
    {
        final List<List<String>> rows = byMethod.entrySet().stream().sorted(Map.Entry.comparingByKey())
            .map(each -> List.of(
                each.getKey(), Long.toString(each.getValue().calls), Long.toString(each.getValue().exceptions)))
            .toList();
        return new StateTable("Calls of " + service, List.of("Method", "Calls", "Exceptions"), rows,
            "Since this member's startup, including the commands that it has replayed.");
    }
}

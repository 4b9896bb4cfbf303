// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.synod.StateTable;
import io.synod.diagnosis.MemberAnswer;
import io.synod.diagnosis.NamedLogsView;
import io.synod.tools.cli.CommandText;

/** Lays out the summary of the named logs for {@code synod status} and {@code synod top}. */
final class NamedLogsTables
{
    private NamedLogsTables()
    {
    }

    /** Returns the lines of the summary, or an empty list if named logs are not enabled. */
    static List<String> lines(final List<? extends MemberAnswer> answers)
    {
        final NamedLogsView view = new NamedLogsView(answers);
        final List<String> lines = new ArrayList<>();
        if (view.isEnabled())
        {
            add("named logs: " + view.totals(), view.members(), lines);
            for (final StateTable table : view.details())
            {
                add(table.title().toLowerCase(Locale.ROOT) + ":", table, lines);
                if (!table.note().isEmpty())
                {
                    lines.add(table.note());
                }
            }
        }
        return lines;
    }

    private static void add(final String heading, final StateTable table, final List<String> lines)
    {
        lines.add("");
        lines.add(heading);
        lines.addAll(CommandText.table(Stream.concat(Stream.of(table.columns()), table.rows().stream()).toList(), ""));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.List;

/**
 * A table that shows part of a {@link ReplicatedStateMachine}'s state on each member's status page.
 *
 * @param title   the heading, such as {@code Locks}.
 * @param columns the column names.
 * @param rows    the rows, each with one text per column. Keep them to about a hundred.
 * @param note    a remark under the table, such as {@code 12 more}; may be empty.
 */
public record StateTable(String title, List<String> columns, List<List<String>> rows, String note)
{
    /** Copies the lists, and rejects nulls. */
    public StateTable
    {
        title = title.strip();
        note = note.strip();
        columns = List.copyOf(columns);
        rows = rows.stream().map(List::copyOf).toList();
    }
}

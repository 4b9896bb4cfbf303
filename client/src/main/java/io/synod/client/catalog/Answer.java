// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.List;

/**
 * The catalog's response to any {@link Request}.
 *
 * @param revision the sequence of the last command that the catalog had applied.
 * @param text the cause of a failure; or, for a page of a listing, the log name after which the next page starts (empty
 *     on the last page).
 * @param recovery {@link Recovery#NONE} unless the query has asked for it.
 */
public record Answer(
    Status status, long revision, String text, List<CatalogEntry> entries, List<Integer> ids, Recovery recovery)
{
    /** The text of the answer to a lookup, if the log's kind has a {@link io.synod.MachineKind#reader}. */
    public static final String NEEDS_READER = "reader";
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.List;

import io.synod.LogOptions;
import io.synod.transport.keys.Grants;

/** A command or a query of the catalog. */
public sealed interface Request
{
    /** Whether this query should wait for the catalog to change, instead of getting this answer. */
    default boolean isEarly(final Answer answer)
    {
        return false;
    }

    /** A request that needs the right to administer one log. */
    sealed interface Administration extends Request
    {
        String name();
    }

    /** A command that creates a log. A retry with the same token succeeds again. */
    record Create(String name, LogOptions options, long token) implements Administration
    {
    }

    /** A command that replaces a log's options, unless they were altered after the revision that the client read. */
    record Alter(String name, long token, long revision, LogOptions options) implements Administration
    {
    }

    /** A command that drops a log. The token keeps a retry from dropping a later log of the same name. */
    record Drop(String name, long token) implements Administration
    {
    }

    /** A command that only members may submit. */
    record Updates(List<Update> updates) implements Request
    {
    }

    /** A query for one entry. It may ask to be deferred while the log is being created. */
    record Find(String name, boolean awaitsCreation) implements Request
    {
        @Override
        public boolean isEarly(final Answer answer)
        {
            return awaitsCreation && answer.status() == Status.OK && answer.entries().get(0).isCreating();
        }
    }

    /** A query for one page of entries whose names start with {@code prefix} and sort after {@code after}. */
    record Page(String prefix, String after) implements Request
    {
    }

    /**
     * A {@link Page} limited to the logs that a client's grants let it see. The member that answers substitutes it for
     * the client's query.
     */
    record VisiblePage(Page page, Grants grants) implements Request
    {
    }

    /** A query for which of the given logs have been dropped. Without ids, it only returns the revision. */
    record Dropped(List<Integer> ids) implements Request
    {
    }

    /** What a member substitutes for a command or query that the client's credentials do not allow. */
    record Refused(String cause) implements Request
    {
    }

    sealed interface OfRecovery extends Administration
    {
    }

    /** A command that begins an inquiry into a log's replicas. */
    record Examine(String name) implements OfRecovery
    {
    }

    /** A command to continue a log from a survivor that an inquiry has found. A repeat with the same token succeeds. */
    record Recover(String name, long round, int survivor, long token) implements OfRecovery
    {
    }

    /**
     * A query for a log's entry and {@link Recovery}. If {@code isForOrder}, it is deferred until the recovery order
     * has succeeded or failed. Otherwise it is deferred until the inquiry has ended.
     */
    record Await(String name, boolean isForOrder) implements OfRecovery
    {
        @Override
        public boolean isEarly(final Answer answer)
        {
            final Recovery recovery = answer.recovery();
            return answer.status() == Status.OK && (isForOrder ?
                recovery.isPending(answer.entries().get(0)) && recovery.order().failure().isEmpty() :
                recovery.inquiry().isOpen());
        }
    }
}

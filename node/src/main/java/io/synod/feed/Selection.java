// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.support.SubjectFilter;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.SubscriptionCredit;
import io.synod.transport.upgrade.PreviousClientSchema;

/**
 * What a member sends to one subscription.
 *
 * @param filter        null for all commands.
 * @param clientVersion the client's version of the schema.
 */
public record Selection(SubjectFilter filter, int clientVersion)
{
    public static final Selection ALL = new Selection(null, ClientVersions.CURRENT);

    /** False for a client of 1.1.0, which gets a header for each command of a packed batch. */
    boolean readsPacked()
    {
        return !PreviousClientSchema.is(clientVersion);
    }

    /** A client of 1.1.0 has a dedicated stream for each subscription to the main log, and grants no credit there. */
    boolean usesCredit(final boolean isNamedLog)
    {
        return SubscriptionCredit.appliesTo(isNamedLog, PreviousClientSchema.is(clientVersion) ? null : filter);
    }
}

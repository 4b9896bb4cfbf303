// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.support.SubjectFilter;

/**
 * What a member sends to one subscription.
 *
 * @param filter      null for all commands.
 * @param readsPacked false for a client of 1.1.0, which gets a header for each command of a packed batch.
 */
public record Selection(SubjectFilter filter, boolean readsPacked)
{
    public static final Selection ALL = new Selection(null, true);
}

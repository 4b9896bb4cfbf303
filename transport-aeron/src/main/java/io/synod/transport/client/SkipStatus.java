// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * Where a member stands with the step of a {@link SkipRequest}.
 *
 * @param slot   of the step's entry; 0, like the time, unless the member has failed at the step or skips it.
 * @param voters the log's voters, as far as the member knows.
 */
@Internal
public record SkipStatus(SkipState state, long slot, long timeNs, long voters)
{
    public static final SkipStatus NO_MACHINE = new SkipStatus(SkipState.NO_MACHINE, 0, 0, 0);
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;
import io.synod.protocol.AppendRequest;

/**
 * A {@link RequestInbox} that can also take a <i>run</i>: consecutive commands of one batch, which need their checks
 * only once. The effect is the same as that of {@link RequestInbox#onAppend} for each command.
 */
@Internal
public interface RunInbox extends RequestInbox
{
    /**
     * Takes the first commands of a request that is not atomic, up to one that needs to be handled separately.
     *
     * @return the number of commands that were taken, which may be 0.
     */
    int onAppendRun(long connectionId, AppendRequest request);
}

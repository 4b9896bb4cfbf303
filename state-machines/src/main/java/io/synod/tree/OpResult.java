// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/**
 * The result of one change: one of {@link TreeError}, and if that is OK the node's path, with its number if it got one,
 * and its present stat. The stat is null if the node is gone; both are null after an error.
 */
@Internal
public record OpResult(int error, String path, Stat stat)
{
    static OpResult refused(final int error)
    {
        return new OpResult(error, null, null);
    }
}

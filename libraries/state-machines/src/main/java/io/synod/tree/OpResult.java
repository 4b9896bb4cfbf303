// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/**
 * The result of one operation: a {@link TreeError} code and, on success, the node's path (with its sequence suffix, if
 * any) and current stat. The stat is null if the node was deleted. Both are null after an error.
 */
@Internal
public record OpResult(int error, String path, Stat stat)
{
    static OpResult refused(final int error)
    {
        return new OpResult(error, null, null);
    }
}

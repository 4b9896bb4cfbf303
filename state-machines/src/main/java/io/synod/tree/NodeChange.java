// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import io.synod.annotation.Internal;

/**
 * What watchers of a node are told. The node's {@code acl}, from before a deletion, says who may know of it.
 * {@code parentAcl} says the same for the change of the parent's children; it is null if only the data has changed.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record NodeChange(Kind kind, String path, long zxid, List<Acl> acl, List<Acl> parentAcl)
{
    /**
     * Of a change.
     *
     * @hidden
     */
    public enum Kind
    {
        CREATED, DELETED, DATA_CHANGED
    }

    public String parent()
    {
        return TreePath.parentOf(path);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import io.synod.annotation.Internal;

/**
 * An event for the watchers of a node. {@code acl} determines who may see it; for a deletion, it is the ACL that the
 * node had before. {@code parentAcl} does the same for watchers of the parent's children, and is null if only the data
 * changed.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record NodeChange(Kind kind, String path, long zxid, List<Acl> acl, List<Acl> parentAcl)
{
    /**
     * The kind of change.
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

// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import io.synod.annotation.Internal;

/**
 * An event for the watchers of a tree node. {@code acl} determines which of them may see the event; for a deletion, it
 * is the node's last ACL. {@code parentAcl} determines that for the watchers of the parent's list of children, and is
 * null if only the node's data changed.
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

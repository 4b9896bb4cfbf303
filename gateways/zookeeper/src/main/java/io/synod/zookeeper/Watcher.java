// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.List;

import io.synod.tree.Acl;

/** Is told when a node changes that it watches. */
interface Watcher
{
    /** Something has changed. The type is the event's number in the protocol; the ACL says who may know of it. */
    void onEvent(int type, String path, long zxid, List<Acl> acl);

    /** Whose it is. */
    long session();
}

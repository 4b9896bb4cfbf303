// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.List;

import io.synod.tree.Acl;

/** Receives the events of the nodes that it watches. */
interface Watcher
{
    /** Reports a change. The type is the protocol's event code, and the ACL decides who may see the event. */
    void onEvent(int type, String path, long zxid, List<Acl> acl);

    long session();
}

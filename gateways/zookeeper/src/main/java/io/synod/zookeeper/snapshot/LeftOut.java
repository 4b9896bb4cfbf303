// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.util.List;

/**
 * What a ZooKeeper had that stays behind: the number of its sessions, the paths of the nodes that ended with them, and
 * the paths of the nodes that had a quota.
 */
public record LeftOut(int sessions, List<String> ephemeral, List<String> quotas)
{
}

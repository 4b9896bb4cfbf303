// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.function.BooleanSupplier;

/**
 * What a gateway knows about the cluster without sending a command.
 *
 * @param isCurrent whether clients may use the local tree: its member has caught up, or the copy is recent.
 * @param hasLeader whether the local member follows a live leader or is one; always true without a local member.
 */
record ClusterHealth(BooleanSupplier isCurrent, BooleanSupplier hasLeader)
{
}

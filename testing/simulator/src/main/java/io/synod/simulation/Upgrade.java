// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.Set;

import io.synod.ReplicatedStateMachine;

/**
 * What a run with an upgrade has in addition to its newest code.
 *
 * @param old         the code with which the members start.
 * @param lateClients the clients that wait until the upgrade is complete.
 */
record Upgrade<M extends ReplicatedStateMachine>(Code<M> old, Set<Integer> lateClients)
{
}

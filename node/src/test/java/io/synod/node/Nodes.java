// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.ReplicatedStateMachine;

/** Starts nodes from the configurations that tests assemble. */
final class Nodes
{
    private Nodes()
    {
    }

    static SynodNode start(final NodeSetup setup)
    {
        return SynodNode.builder(setup).start();
    }

    /** {@code machine} may be null. */
    static SynodNode start(final NodeSetup setup, final ReplicatedStateMachine machine)
    {
        return machine == null ? start(setup) : SynodNode.builder(setup).stateMachine(machine).start();
    }
}

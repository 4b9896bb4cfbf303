// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.annotation.Internal;

/**
 * Runs a {@link StoreMachine} in each named log that was created with {@code withMachine("store")}. Nodes find this
 * kind on the class path, so it need not be registered.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class StoreKind implements MachineKind
{
    /** The name of this kind: {@code store}. */
    public static final String NAME = "store";

    @Override
    public String name()
    {
        return NAME;
    }

    @Override
    public ReplicatedStateMachine create(final MachineContext context)
    {
        return new StoreMachine();
    }

    /**
     * Part of the service-provider interface.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    @Override
    public boolean holdsStateInHeap()
    {
        return true;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import io.synod.support.NamedPart;

/** A name that was passed to {@link StateMachines#remove}. */
record RemovedMachine(String name) implements NamedPart
{
    @Override
    public boolean isUsed()
    {
        return false;
    }

    @Override
    public boolean isRemoved()
    {
        return true;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging.codec;

import java.io.IOException;
import java.io.OutputStream;

import io.synod.ReplicatedStateMachine;
import io.synod.support.FieldWriter;

/** The snapshot of a state machine that wraps another: the wrapper's state, followed by the inner machine's. */
public record PrefixedSnapshot(FieldWriter prefix, ReplicatedStateMachine.Snapshot rest)
    implements ReplicatedStateMachine.Snapshot
{
    @Override
    public void writeTo(final OutputStream out) throws IOException
    {
        prefix.writeTo(out);
        rest.writeTo(out);
    }

    @Override
    public boolean isFrozen()
    {
        return rest.isFrozen();
    }

    @Override
    public void close()
    {
        rest.close();
    }
}

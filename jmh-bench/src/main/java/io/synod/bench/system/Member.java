// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.util.function.BooleanSupplier;

/** A member that runs in this process. */
public interface Member extends AutoCloseable
{
    /** Whether it believes that it leads. Not called on the member's own threads. */
    boolean isLeader();

    /** Stops the member cleanly. */
    @Override
    void close();

    /** Creates a member from the implementations of its two methods. */
    static Member of(final BooleanSupplier isLeader, final Runnable close)
    {
        return new Member()
        {
            @Override
            public boolean isLeader()
            {
                return isLeader.getAsBoolean();
            }

            @Override
            public void close()
            {
                close.run();
            }
        };
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

/** A member that runs in this process. */
public interface Member extends AutoCloseable
{
    /** Whether it leads, as far as it knows. Called from another thread than the member's own. */
    boolean isLeader();

    /** Stops the member cleanly. */
    @Override
    void close();
}

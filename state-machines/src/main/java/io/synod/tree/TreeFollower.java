// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/** Learns each step of a {@link TreeMachine}, on the thread that applies it: hand it on, and return. */
@Internal
public interface TreeFollower
{
    /** Called for each step, in their order. */
    void onApplied(Applied applied);

    /** Steps were missed, because the state came from elsewhere: all that was known of it may be wrong. */
    void onReplaced();
}

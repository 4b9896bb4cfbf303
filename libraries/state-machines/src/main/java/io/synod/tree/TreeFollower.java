// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/** Receives each step (update) of a {@link TreeMachine} on the applier thread. Hand the work off and return quickly. */
@Internal
public interface TreeFollower
{
    void onApplied(Applied applied);

    /** Called when the state was replaced and steps were missed. Anything derived from the old state may be wrong. */
    void onReplaced();
}

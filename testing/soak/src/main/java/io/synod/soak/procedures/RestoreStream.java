// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;

/** Streams a backup of all logs to standard output, and restores the saved stream. */
final class RestoreStream extends Restore
{
    @Override
    void backUp(final Rig rig, final String backup) throws Exception
    {
        rig.cluster().synodInto(backup, "backup --timeout 60s -").orThrow();
    }
}

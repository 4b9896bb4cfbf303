// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;

import io.synod.simulator.mutant.TestScript;

/** Runs the core's {@code PeerCursorTest} against a mutant. */
public final class PeerCursorScript
{
    private PeerCursorScript()
    {
    }

    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(Class.forName("io.synod.role.PeerCursorTest"));
    }
}

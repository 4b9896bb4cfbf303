// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Runs unit tests against the mutants of {@link LargeStateMutantTest}. */
public final class LargeStateScripts
{
    private static final List<String> TESTS =
        List.of("applier.LeaderRotationTest", "machine.StateHashesTest", "retention.SnapshotTurnTest");

    private LargeStateScripts()
    {
    }

    /** The seed selects the test class. */
    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(Class.forName("io.synod." + TESTS.get((int)(seed % TESTS.size()))));
    }
}

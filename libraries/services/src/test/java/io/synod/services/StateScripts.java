// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.List;

import io.synod.simulator.mutant.TestScript;

/** Runs unit tests against the mutants of verification and large states. */
public final class StateScripts
{
    private static final List<Class<?>> TESTS = List.of(
        ObjectGraphsTest.class, ConstantsTest.class, ManualVerifierTest.class, LargeStateTest.class, TimersTest.class,
        ValueClassesTest.class, SharedCustomObjectsTest.class);

    private StateScripts()
    {
    }

    /** The seed selects the test class. */
    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(TESTS.get((int)(seed % TESTS.size())));
    }
}

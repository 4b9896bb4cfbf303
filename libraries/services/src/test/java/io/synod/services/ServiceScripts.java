// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import io.synod.simulator.mutant.TestScript;

/** Runs unit tests against the mutants of services. */
public final class ServiceScripts
{
    private ServiceScripts()
    {
    }

    /** The seed selects the test class. */
    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(seed % 2 == 1 ? CallersTest.class : BurstsTest.class);
    }
}

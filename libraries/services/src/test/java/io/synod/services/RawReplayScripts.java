// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import io.synod.simulator.mutant.TestScript;

/** Runs unit tests against the mutants of the check of a raw state machine's replay. */
public final class RawReplayScripts
{
    private RawReplayScripts()
    {
    }

    /** There is only one script, so the seed is ignored. */
    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(RawReplayRulesTest.class);
    }
}

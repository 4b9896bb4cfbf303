// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import io.synod.simulator.mutant.TestScript;

/** Runs the core's test of the table of producers, for mutants. */
public final class ProducerTableScript
{
    private ProducerTableScript()
    {
    }

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(Class.forName("io.synod.session.ProducerTableTest"));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.SubjectTurns;

/** Synod with a subject and a condition on every command; see {@link SubjectTurns}. */
public final class ConditionalContender extends SynodContender
{
    @Override
    public String name()
    {
        return "conditional";
    }

    @Override
    public Client connect(final ClusterSetup setup)
    {
        return new SynodLoadClient(newPolledClient(setup), new SubjectTurns(setup, "item."));
    }
}

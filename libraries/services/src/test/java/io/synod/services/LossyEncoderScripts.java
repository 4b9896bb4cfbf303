// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;

import io.synod.simulator.mutant.TestScript;

/** Takes snapshots with an encoder that drops something. It checks nothing itself, so only verification can object. */
public final class LossyEncoderScripts
{
    private static final List<Function<ServiceContext, Shown>> STATES = List.of(KotlinState::new,
        context -> new UsualStates.Libraries(), context -> new Notebooks.Storable(), UsualStates.Helped::new);

    private LossyEncoderScripts()
    {
    }

    /** The seed selects the state. */
    public static TestScript.Result run(final long seed)
    {
        try
        {
            final Host<Shown> host = Host.active(Service.of(Shown.class, STATES.get((int)(seed % STATES.size()))));
            List.of(1, 2, 3, 4).forEach(number -> host.command("{'add':[" + number + "]}"));
            host.snapshot();
            return new TestScript.Result(null, null);
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            final boolean isCaught = ex.getMessage().contains(": it comes back with ");
            return isCaught ? new TestScript.Result(ex.getMessage(), "verifier") : new TestScript.Result(null, null);
        }
    }
}

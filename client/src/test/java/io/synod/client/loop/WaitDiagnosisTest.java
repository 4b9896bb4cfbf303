// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import org.junit.jupiter.api.Test;

import io.synod.transport.aeron.MemberAddresses;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class WaitDiagnosisTest
{
    private static final MemberAddresses MEMBERS = MemberAddresses.parse("0=127.0.0.1:1");

    private boolean hasThreads;

    private void runInBackground(final Runnable task)
    {
        if (!hasThreads)
        {
            throw new OutOfMemoryError("unable to create native thread");
        }
        task.run();
    }

    @Test
    void aLackOfThreadsFailsNoConnectionAndOnlyDelaysTheProbe()
    {
        final WaitDiagnosis diagnosis =
            new WaitDiagnosis(new LoopEnvironment(() -> 0, () -> 0, () -> 1, this::runInBackground, () -> null));
        diagnosis.probeWith((members, wasServed) -> WaitCause.NO_LEADER);

        diagnosis.warn("an appender", 0, WaitCause.NO_LEADER, 0);
        assertEquals(WaitCause.CONNECTING, diagnosis.ofSilence(MEMBERS, false, 0, 0));

        hasThreads = true;
        diagnosis.ofSilence(MEMBERS, false, 0, 0);
        assertEquals(WaitCause.NO_LEADER, diagnosis.ofSilence(MEMBERS, false, 0, 0));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OutcomeTest
{
    private static final String DOWN = "member 1 at host:1 does not answer";

    @Test
    void doctorMustNameTheFaultInAFinding()
    {
        assertTrue(new Outcome("doctor", 1, "1. there is no leader\n2. " + DOWN + "\n").hasFinding(DOWN));
        assertFalse(new Outcome("doctor", 1, "1. member 2 at host:2 does not answer\n").hasFinding(DOWN));
        assertFalse(new Outcome("doctor", 1, "1. there is no leader\n   means: " + DOWN + "\n").hasFinding(DOWN));
        assertFalse(new Outcome("doctor", 3, "no member is reachable from here\n").hasFinding(DOWN));
        assertFalse(new Outcome("doctor", 0, "1. " + DOWN + "\n").hasFinding(DOWN));
    }

    @Test
    void aCommandIsRepeatedOnlyIfItsRejectionSaysSo()
    {
        assertTrue(new Outcome("group reset", 1, "cannot reset billing while it has consumers: close them, or wait " +
            "until the leases of dead ones have expired").isRejectedForNow());
        assertFalse(new Outcome("member add 3", 1, "another change is in progress").isRejectedForNow());
        assertFalse(new Outcome("backup", 5, "the backup has no consistent cut").isRejectedForNow());
        assertFalse(new Outcome("topic alter", 3, "no member responds").isRejectedForNow());
    }
}

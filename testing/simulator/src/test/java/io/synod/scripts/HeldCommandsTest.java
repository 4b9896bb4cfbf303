// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.member.membership.CommandHold;
import io.synod.simulator.mutant.TestScript;
import io.synod.spi.Seal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The seal of {@code synod topic compact}, and the fence after {@code synod log recover}. */
public final class HeldCommandsTest
{
    private final CommandHold hold = new CommandHold();

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(HeldCommandsTest.class);
    }

    @Test
    void aSealHoldsCommandsAtOnceAndIsInEffectWhenNoneIsUndecided()
    {
        assertFalse(hold.isSealInEffect(7, 7));
        hold.onOptions(Seal.on(LogOptions.defaults(), 5), 5);

        assertTrue(hold.holdsCommands());
        assertFalse(hold.isSealInEffect(8, 7));
        assertTrue(hold.isSealInEffect(8, 8));
    }

    @Test
    void aCopyOfASealedLogIsNotSealed()
    {
        final LogOptions sealed = Seal.on(LogOptions.defaults(), 5);

        assertTrue(Seal.isOn(sealed, 5));
        assertFalse(Seal.isOn(sealed, 6));
    }

    @Test
    void aReturningMajorityHoldsCommandsUntilItHearsEveryReplica()
    {
        hold.awaitConfirmation();
        hold.onHeard(0b011, 0b111);
        assertTrue(hold.holdsCommands());

        hold.onHeard(0b111, 0b111);
        assertFalse(hold.holdsCommands());
    }
}

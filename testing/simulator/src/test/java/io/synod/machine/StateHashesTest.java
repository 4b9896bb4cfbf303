// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.Versioned;
import io.synod.protocol.Entry;
import io.synod.support.ServiceState;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

final class StateHashesTest
{
    private static final class Large implements ReplicatedStateMachine, Versioned, ServiceState
    {
        private final StateHashes hashes = new StateHashes(this, new MachineCalls());
        private final long value;
        private Runnable whileHashing = () -> {};

        Large(final long value)
        {
            this.value = value;
            hashes.mayPause(true);
        }

        /** The entry's time equals its slot. */
        StateSample apply(final long slot)
        {
            hashes.hashIfDue(slot - 1, new Entry().slot(slot).timeNs(slot));
            final StateSample sample = new StateSample();
            hashes.forEach(sample::put);
            return sample;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            throw new AssertionError();
        }

        @Override
        public int version()
        {
            return 1;
        }

        @Override
        public void onVersion(final int version)
        {
            throw new AssertionError();
        }

        @Override
        public ServiceState serviceState()
        {
            return this;
        }

        @Override
        public boolean isLarge()
        {
            return true;
        }

        @Override
        public boolean isHashDue(final long previousNs, final long timeNs)
        {
            return true;
        }

        @Override
        public long hash(final Runnable onProgress)
        {
            whileHashing.run();
            onProgress.run();
            return value;
        }
    }

    private final Large member = new Large(1);

    @Test
    void onlyHashesOfTheSameSlotAreCompared()
    {
        assertFalse(member.apply(5).agreesWith(new Large(2).apply(5)));
        assertTrue(member.apply(6).agreesWith(new Large(2).apply(7)));
    }

    @Test
    void aMemberThatMayHaveToLeadAbandonsItsHashAndStartsNoOther()
    {
        member.whileHashing = () -> member.hashes.mayPause(false);
        assertEquals(0, member.apply(5).count());
        member.whileHashing = () -> fail("it has paused");
        member.apply(6);
    }

    @Test
    void aSlowMemberHashesOnlyAtLongerPeriods()
    {
        member.hashes.onDuration(1);
        assertEquals(0, member.apply(7).count());
        assertEquals(1, member.apply(8).count());
    }

    @Test
    void aRestoreDiscardsTheHash()
    {
        member.apply(5);
        member.hashes.onRestored();
        member.hashes.forEach((key, hash) -> fail("the hash is of the replaced state"));
    }
}

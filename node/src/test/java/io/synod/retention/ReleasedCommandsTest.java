// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("releases")
final class ReleasedCommandsTest
{
    /** Each slot has one command, and one slot has lost its header. */
    @ParameterizedTest
    @CsvSource({ "1, 7", "4, 7", "7, 6", "8, 7" })
    void aLostHeaderIsReleasedWithTheNextEntry(final long lostSlot, final long releasedSlot)
    {
        final InvocationHandler slots = (proxy, method, args) -> "firstSlotKept".equals(method.getName()) ? 1L :
            (long)args[0] == lostSlot ? TruncatableLog.UNKNOWN : (long)args[0] + 1;
        final TruncatableLog log = (TruncatableLog)Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{TruncatableLog.class}, slots);
        final ReleasedCommands released =
            new ReleasedCommands(0, new CurrentMembership(Membership.ofVoters(1)), log, null);

        released.release(0, 7);

        assertEquals(releasedSlot, released.throughSlot(10));
    }
}

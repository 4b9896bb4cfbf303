// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.SynodException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A changed initial value stops a member that would put it into the state. */
class InitialValuesTest
{
    static final class First implements StateTest.Anything
    {
        record Fee(long cents)
        {
        }

        List<First.Fee> fees = List.of(new First.Fee(5));
    }

    static final class Second implements StateTest.Anything
    {
        record Fee(long cents, String currency)
        {
        }

        List<Second.Fee> fees;
        long credit;

        Second(final long fee, final long credit)
        {
            fees = List.of(new Second.Fee(fee, "EUR"));
            this.credit = credit;
        }
    }

    private final Service<First> first = Service.of(StateTest.Anything.class, First::new);

    private static Service<Second> second(final long fee, final long credit)
    {
        return Service.of(StateTest.Anything.class, () -> new Second(fee, credit)).withVersion(2);
    }

    private static void assertRefused(final Host<?> host, final Service<?> activated, final String field)
    {
        final String message = assertThrows(SynodException.class, () -> host.activate(activated)).getMessage();
        assertTrue(message.contains("another initial value for " + field + " than"), message);
    }

    @Test
    void theFirstActivationChecksEveryField()
    {
        assertRefused(new Host<>(second(6, 100)), first, "fees");
    }

    @Test
    void aLaterActivationChecksTheFieldsThatItAdds()
    {
        assertRefused(new Host<>(second(5, 200)).activate(first), second(5, 100), "credit");
    }

    @Test
    void aMigrationChecksThemToo()
    {
        assertRefused(new Host<>(second(5, 200).replacing(first, new Migration())).activate(first),
            second(5, 100).replacing(first, new Migration()), "credit");
    }

    @Test
    void aValueThatASnapshotReplacesMayChange() throws IOException
    {
        final Host<Second> restored = Host.active(first).restoredAs(second(6, 100)).activate(second(5, 100));
        assertEquals(5, restored.service.state().fees.get(0).cents());
    }
}

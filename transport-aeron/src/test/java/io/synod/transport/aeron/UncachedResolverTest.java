// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UncachedResolverTest
{
    @Test
    void spellsANameInManyWays()
    {
        final Random random = new Random(3);
        final Set<String> spellings = new HashSet<>();
        for (int i = 0; i < 10_000; i++)
        {
            final String spelled = UncachedResolver.spell("synod-2.log.default.svc.cluster.local", random);
            assertEquals("synod-2.log.default.svc.cluster.local", spelled.toLowerCase(Locale.ROOT));
            spellings.add(spelled);
        }
        assertEquals(1024, spellings.size());
    }

    @Test
    void findsWhatTheSystemKnows() throws UnknownHostException
    {
        assertTrue(new UncachedResolver().resolve("localhost").isLoopbackAddress());
        assertThrows(UnknownHostException.class, () -> new UncachedResolver().resolve("no such name"));
    }
}

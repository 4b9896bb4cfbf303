// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Uses a fake routing table, and opens no socket. */
final class AddressWatchTest
{
    private static final MemberAddresses MEMBERS = MemberAddresses.parse("0=a.invalid:1,1=b.invalid:1");
    private static final String OLD = "192.0.2.1";
    private static final String NEW = "192.0.2.2";

    private final Map<String, String> sources = new HashMap<>(Map.of("a.invalid", OLD));

    private AddressWatch open(final String responseHost)
    {
        final AddressWatch watch =
            new AddressWatch(responseHost, (host, thread) -> CompletableFuture.completedFuture(sources.get(host)));
        assertEquals(responseHost, watch.onOpen(MEMBERS));

        return watch;
    }

    private static boolean notices(final AddressWatch watch, final boolean isSilent)
    {
        return IntStream.range(0, 2).anyMatch(check -> watch.hasChanged(isSilent));
    }

    @ParameterizedTest
    @CsvSource({ "127.0.0.1,127.0.0.1", OLD + ",127.0.0.1", "192.0.2.9,192.0.2.9", "laptop,laptop" })
    void aNewAddressReopensOnceAndOnlyIfAMemberIsSilent(final String responseHost, final String afterward)
    {
        final AddressWatch watch = open(responseHost);
        sources.put("a.invalid", NEW);

        assertFalse(notices(watch, false));
        assertTrue(notices(watch, true));
        assertEquals(afterward, watch.onOpen(MEMBERS));
        assertFalse(notices(watch, true));
    }

    @Test
    void aMissingRouteOrALateNameIsNoChange()
    {
        final AddressWatch watch = open(OLD);
        sources.clear();
        assertFalse(notices(watch, true));

        sources.putAll(Map.of("a.invalid", OLD, "b.invalid", OLD));
        assertFalse(notices(watch, true));
    }

    @Test
    void theFirstRouteOfAMachineThatWasOfflineIsAChange()
    {
        sources.clear();
        final AddressWatch watch = open("127.0.0.1");
        sources.put("a.invalid", NEW);

        assertTrue(notices(watch, true));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A user name and password stand for one key file, and are valid as long as it is. */
final class SaslLoginTest
{
    private final Keys cluster = Keys.create();

    private SaslLogin loginOf(final String name, final String grants)
    {
        return SaslLogin.of(cluster.forClient(Party.client(name, Grants.parse(grants))));
    }

    private static boolean isAccepted(final String user, final String password, final Keys keys)
    {
        return SaslLogin.find(user, keys).filter(found -> found.hasPassword(password)).isPresent();
    }

    @Test
    void aMemberFindsThePartyAndThePasswordFromTheUserName()
    {
        final String longest = String.join(" ",
            IntStream.range(0, 5).mapToObj(each -> "read=" + each + "x".repeat(143)).toList());
        for (final String grants : List.of("produce=orders", "append,read=a/", "read=*", "consume=a:b read=c", longest))
        {
            final SaslLogin login = loginOf("a.b@c" + "d".repeat(35), grants);
            assertEquals(Optional.of(login.party()), SaslLogin.find(login.user(), cluster).map(SaslLogin::party));
            assertTrue(isAccepted(login.user(), login.password(), cluster));
            assertTrue((login.user() + login.password()).matches("[\\w.@-]+"));
            assertFalse(isAccepted(login.user(), login.password(), Keys.create()));
            assertFalse(login.toString().contains(login.password()));
        }
    }

    /** Passwords are stored in the configuration of applications, so every release must derive the same ones. */
    @Test
    void theDerivationDoesNotChange()
    {
        final Keys fixed = new Keys(Party.MEMBER, Map.of(7, new byte[Keys.LENGTH]));
        final SaslLogin login = SaslLogin.of(fixed.forClient(Party.client("shop", Grants.parse("produce=orders"))));
        assertEquals("shop.AAAAB3Byb2R1Y2U9b3JkZXJz", login.user());
        assertEquals("pWn00r17jVZhbWcUucs6m_eRGlX-FGq43LJkTImf_qo", login.password());
    }

    @Test
    void aPasswordFitsNoOtherGrantsAndNoChangedUserName()
    {
        final SaslLogin login = loginOf("shop", "produce=orders");
        assertFalse(isAccepted(loginOf("shop", "append=*").user(), login.password(), cluster));
        assertFalse(isAccepted(loginOf("shop2", "produce=orders").user(), login.password(), cluster));
        final Random random = new Random(1);
        for (int i = 0; i < 2_000; i++)
        {
            final StringBuilder user = new StringBuilder(login.user());
            final int at = random.nextInt(user.length());
            final int end = random.nextBoolean() ? at + random.nextInt(2) : user.length();
            user.replace(at, end, random.nextBoolean() ? "" : Character.toString(random.nextInt(300)));
            assertEquals(login.user().contentEquals(user), isAccepted(user.toString(), login.password(), cluster));
        }
    }

    @Test
    void endsWithAWithdrawalARestrictionOrARetiredSecret(@TempDir final Path directory)
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, cluster);
        assertTrue(SaslLogin.find(loginOf("gone", "read=a").user(), KeyFile.withdraw(file, "gone")).isEmpty());

        final Keys restricted = KeyFile.restrict(file, "shop", Grants.parse("produce=orders"));
        final SaslLogin narrow = loginOf("shop", "produce=orders");
        assertTrue(SaslLogin.find(loginOf("shop", "append=*").user(), restricted).isEmpty());
        assertTrue(isAccepted(narrow.user(), narrow.password(), restricted));
        assertTrue(isAccepted(narrow.user(), narrow.password(), KeyFile.renew(file)));
        assertTrue(SaslLogin.find(narrow.user(), KeyFile.retire(file)).isEmpty());
    }

    @Test
    void needsAClientsCredentialsForNamedLogs()
    {
        assertThrows(ConfigException.class, () -> SaslLogin.of(cluster));
        assertThrows(ConfigException.class, () -> loginOf("app", "append,read=@default"));
    }
}

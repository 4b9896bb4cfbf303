// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Who can make a token for the status page, and for how long it is valid. */
final class PageTokenTest
{
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);
    private static final Instant EXPIRY = NOW.plusSeconds(60);

    private final Keys cluster = Keys.create();
    private final Keys reader = cluster.forClient(Party.client("reader", Set.of(Party.Right.READ)));

    private static String text(final byte[] token)
    {
        return Base64.getUrlEncoder().encodeToString(token);
    }

    @Test
    void isValidForItsClusterUntilItExpires()
    {
        for (final Keys keys : List.of(cluster, reader))
        {
            final String token = PageToken.create(keys, EXPIRY);
            assertTrue(PageToken.isValid(token, cluster, NOW));
            assertFalse(PageToken.isValid(token, cluster, EXPIRY));
            assertFalse(PageToken.isValid(token, Keys.create(), NOW));
        }
    }

    @Test
    void endsWithAWithdrawalOrARetiredSecret(@TempDir final Path directory)
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, cluster);
        assertFalse(PageToken.isValid(PageToken.create(reader, EXPIRY), KeyFile.withdraw(file, "reader"), NOW));
        assertTrue(PageToken.isValid(PageToken.create(cluster, EXPIRY), KeyFile.renew(file), NOW));
        assertFalse(PageToken.isValid(PageToken.create(cluster, EXPIRY), KeyFile.retire(file), NOW));
    }

    @Test
    void needsTheRightToReadEverythingEvenIfAClientSkipsItsOwnCheck()
    {
        for (final Party party : List.of(Party.client("writer", Party.Right.parse("append,administer")),
            Party.client("confined", Set.of(Party.Right.READ), "billing/")))
        {
            final Keys keys = cluster.forClient(party);
            assertThrows(ConfigException.class, () -> PageToken.create(keys, EXPIRY));
            assertFalse(PageToken.isValid(
                text(PageToken.encode(keys, keys.secretId(0), EXPIRY.getEpochSecond(), party)), cluster, NOW));
        }
    }

    @Test
    void anyChangeInvalidatesIt()
    {
        final byte[] token = Base64.getUrlDecoder().decode(PageToken.create(reader, EXPIRY));
        for (int bit = 0; bit < token.length * Byte.SIZE; bit++)
        {
            final byte[] changed = token.clone();
            changed[bit / Byte.SIZE] ^= (byte)(1 << bit % Byte.SIZE);
            assertFalse(PageToken.isValid(text(changed), cluster, NOW), "bit " + bit);
            assertFalse(PageToken.isValid(text(Arrays.copyOf(token, bit / Byte.SIZE)), cluster, NOW));
        }
        assertFalse(PageToken.isValid("not base64!", cluster, NOW));
    }
}

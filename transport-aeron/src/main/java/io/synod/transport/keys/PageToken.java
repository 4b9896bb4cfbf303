// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

import io.synod.protocol.ConfigException;

/**
 * A bearer token that lets a browser see the names (such as those of logs and subscriptions) that the status page
 * otherwise hides. Any credentials that may read the whole log can create one, without asking a member. It grants
 * nothing else and reveals no key. It is valid until it expires, its secret is retired, or its client is withdrawn.
 *
 * <pre>
 *   base64url( mac: 16 bytes | secretId: 4 | expiry in seconds since 1970: 8 | party )
 * </pre>
 */
public final class PageToken
{
    private static final int MAC_LENGTH = 16;
    private static final int FIXED_LENGTH = MAC_LENGTH + Integer.BYTES + Long.BYTES;

    private PageToken()
    {
    }

    /**
     * Creates a token.
     *
     * @throws ConfigException if the credentials lack the right to read, or are limited to a prefix.
     */
    public static String create(final Keys keys, final Instant expiry)
    {
        keys.party().requireLog(Party.Right.READ);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(
            encode(keys, keys.secretId(0), expiry.getEpochSecond(), keys.party()));
    }

    /** Validates an untrusted token against the cluster's keys. */
    public static boolean isValid(final String token, final Keys cluster, final Instant now)
    {
        final byte[] bytes = Keys.decodeBase64(token);
        if (bytes.length < FIXED_LENGTH)
        {
            return false;
        }
        final int secretId = ByteBuffer.wrap(bytes).getInt(MAC_LENGTH);
        final long expiry = ByteBuffer.wrap(bytes).getLong(MAC_LENGTH + Integer.BYTES);
        final Party party = Party.decode(Arrays.copyOfRange(bytes, FIXED_LENGTH, bytes.length));
        return party != null && party.mayReadLog() &&
            now.getEpochSecond() < expiry && cluster.keyOf(secretId, party) != null &&
            MessageDigest.isEqual(bytes, encode(cluster, secretId, expiry, party));
    }

    static byte[] encode(final Keys keys, final int secretId, final long expiry, final Party party)
    {
        final byte[] name = party.encode();
        final byte[] mac = Hkdf.derive(
            keys.keyOf(secretId, party), "status page", ByteBuffer.allocate(Long.BYTES).putLong(expiry).array());
        return ByteBuffer.allocate(FIXED_LENGTH + name.length)
            .put(mac, 0, MAC_LENGTH).putInt(secretId).putLong(expiry).put(name).array();
    }
}

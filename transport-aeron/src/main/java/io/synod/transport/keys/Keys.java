// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.synod.protocol.ConfigException;

/**
 * The key material of a process: either the cluster's secrets, from which each {@link Party}'s keys are derived, or one
 * client's derived keys. The secrets are never printed.
 */
public final class Keys
{
    static final int LENGTH = 32;

    private final Party party;
    /** The secrets by id, the preferred one first. For a client, the values are its derived keys. */
    final Map<Integer, byte[]> secrets;
    private final List<Integer> secretIds;
    /** The withdrawals and restrictions, by client name. */
    private final Map<String, Limit> limits;
    private final boolean isOpen;

    Keys(final Party party, final Map<Integer, byte[]> secrets)
    {
        this(party, secrets, Map.of(), false);
    }

    Keys(
        final Party party,
        final Map<Integer, byte[]> secrets,
        final Map<String, Limit> limits,
        final boolean isOpen)
    {
        this.party = party;
        this.secrets = new LinkedHashMap<>(secrets);
        this.limits = new TreeMap<>(limits);
        this.isOpen = isOpen;
        secretIds = List.copyOf(secrets.keySet());
    }

    /** Generates a new random cluster secret. */
    public static Keys create()
    {
        final byte[] secret = new byte[LENGTH];
        new SecureRandom().nextBytes(secret);
        return new Keys(Party.MEMBER, Map.of(idOf(secret), secret));
    }

    /** Decodes URL-safe Base64. Returns an empty array for malformed text: an exception would quote the secret. */
    static byte[] decodeBase64(final String text)
    {
        try
        {
            return Base64.getUrlDecoder().decode(text);
        }
        catch (final IllegalArgumentException ex)
        {
            return new byte[0];
        }
    }

    static int idOf(final byte[] secret)
    {
        return ByteBuffer.wrap(Hkdf.derive(secret, "id")).getInt();
    }

    /**
     * Derives a client's credentials, which do not reveal the cluster's secrets.
     *
     * @throws ConfigException if this object contains a client's keys rather than the cluster's, or if the new
     *     credentials would be rejected because their name was withdrawn or restricted.
     */
    public Keys forClient(final Party client)
    {
        if (!party.isMember())
        {
            throw new ConfigException(
                "the credentials of '" + party + "' cannot create others: use the cluster's key file");
        }
        if (!isServed(client))
        {
            final Limit limit = limits.get(client.name());
            throw new ConfigException("the name '" + client.name() + "' was " + (limit.isWithdrawn() ?
                "withdrawn: choose another one" :
                "restricted to " + limit + ": grant no more, or run 'synod keys restrict' again"));
        }
        final Map<Integer, byte[]> keys = new LinkedHashMap<>();
        secrets.forEach((id, secret) -> keys.put(id, derived(secret, client)));
        return new Keys(client, keys);
    }

    /** The identity and rights of this process. */
    public Party party()
    {
        return party;
    }

    /** Whether processes without credentials are admitted too, as when a running cluster adopts a key file. */
    public boolean isOpen()
    {
        return isOpen;
    }

    /**
     * Returns a fingerprint of the secrets, their order, the withdrawn and restricted clients, and whether the cluster
     * is open. It is derived from a secret by a one-way function, so it reveals neither a secret nor a client's name.
     *
     * @return a positive number of at most 48 bits, which a Prometheus sample represents exactly.
     */
    public long fingerprint()
    {
        // Members of different releases compare this value, so the input must not change for existing key files.
        final StringBuilder contents = new StringBuilder().append(secretIds).append(isOpen ? " open" : "");
        limits.forEach((name, limit) -> contents.append('\n').append(name).append(' ').append(limit));
        final byte[] digest = Hkdf.derive(
            secrets.get(secretId(0)), "fingerprint", contents.toString().getBytes(StandardCharsets.UTF_8));
        return Math.max(1, ByteBuffer.wrap(digest).getLong() >>> Short.SIZE);
    }

    /** Formats a {@link #fingerprint()} as 12 hexadecimal digits. */
    public static String fingerprintText(final long fingerprint)
    {
        return String.format("%012x", fingerprint);
    }

    /**
     * Returns the id of the secret to use for a handshake attempt. Successive attempts try each secret in turn, because
     * the other side may not have all of them.
     */
    int secretId(final int attempt)
    {
        return secretIds.get(attempt % secretIds.size());
    }

    /** Returns a party's key for a secret, or null if this process cannot derive it or the party is revoked. */
    byte[] keyOf(final int secretId, final Party other)
    {
        final byte[] secret = secrets.get(secretId);
        if (secret == null || !party.isMember())
        {
            return other.equals(party) ? secret : null;
        }
        return isServed(other) ? derived(secret, other) : null;
    }

    private boolean isServed(final Party other)
    {
        final Limit limit = limits.get(other.name());
        return limit == null || limit.admits(other);
    }

    private static byte[] derived(final byte[] secret, final Party party)
    {
        return Hkdf.derive(secret, "party", party.encode());
    }

    /** Lists the client limits and the secrets' ids, but no secret. Operators can compare key files by this text. */
    @Override
    public String toString()
    {
        final StringBuilder text = new StringBuilder("keys of ").append(party).append(", secret");
        secretIds.forEach(id -> text.append(' ').append(String.format("%08x", id)));
        limits.forEach((name, limit) ->
            text.append(limit.isWithdrawn() ? ", withdrawn " + name : ", " + name + " at most " + limit));
        return text.append(isOpen ? ", open to those without keys" : "").toString();
    }
}

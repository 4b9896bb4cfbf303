// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import io.synod.services.contract.Envelope;
import io.synod.services.contract.Refusal;
import io.synod.services.contract.Responses;
import io.synod.services.events.Blocks;

/**
 * The outcomes of the commands that had an idempotency key. This is replicated state, and so are the constants. No key
 * is forgotten before it expires: a full table rejects new keys instead.
 */
final class KeyedOutcomes
{
    private static final int MAX_MESSAGE_LENGTH = 500;
    private static final long MAX_BYTES = 64 << 20;

    /** The heap that an outcome takes besides its response. */
    private static final long OVERHEAD = 192;

    /** An error counts with a fixed size, because its message may differ between members. */
    private static final int ERROR_BYTES = 1024;

    /** A caller may use this multiple of the free space, so that it always leaves some to the others. */
    private static final int USED_PER_FREE = 7;

    /** 128 bits of the SHA-256 hash of a key. {@code caller} is empty for a client without a name. */
    record Id(String caller, long high, long low)
    {
    }

    /**
     * @param fingerprint a hash of the call, and of its caller's prefix.
     * @param error       the code of an error response; null for a result.
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Outcome(Id id, long fingerprint, long expiryNs, String error, byte[] response)
    {
        private long size()
        {
            return OVERHEAD + (error == null ? response.length : ERROR_BYTES + lengthOfFields());
        }

        /** The fields of a declared exception end the response. A message has no unescaped quotes. */
        private int lengthOfFields()
        {
            final int start =
                new String(response, StandardCharsets.ISO_8859_1).indexOf(",\"" + Responses.FIELDS + "\":{");
            return start < 0 ? 0 : response.length - start;
        }
    }

    /** A command with a key. */
    record Attempt(Id id, long fingerprint, long expiryNs)
    {
    }

    private final Map<Id, Outcome> byId = new HashMap<>();
    private final NavigableSet<Outcome> byExpiry = new TreeSet<>(Comparator.comparingLong(Outcome::expiryNs)
        .thenComparing(Outcome::id,
            Comparator.comparingLong(Id::high).thenComparingLong(Id::low).thenComparing(Id::caller)));
    private final Map<String, Long> bytesByCaller = new HashMap<>();
    private long bytes;

    static Attempt attemptOf(final Envelope envelope, final long timeNs)
    {
        final boolean isNamed = envelope.caller() != null;
        final ByteBuffer key = hashOf(envelope.key().text(), new byte[0]);
        return new Attempt(new Id(isNamed ? envelope.caller().name().intern() : "", key.getLong(), key.getLong()),
            hashOf(isNamed ? envelope.caller().prefix() : "", envelope.call()).getLong(),
            timeNs + TimeUnit.MILLISECONDS.toNanos(envelope.key().retentionMs()));
    }

    private static ByteBuffer hashOf(final String text, final byte[] rest)
    {
        try
        {
            final MessageDigest hash = MessageDigest.getInstance("SHA-256");
            hash.update(text.getBytes(StandardCharsets.UTF_8));
            hash.update((byte)0);
            return ByteBuffer.wrap(hash.digest(rest));
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("every JVM must have SHA-256", ex);
        }
    }

    /** Shortens an error's message, which may be null, to what is kept. */
    static String abridged(final String message)
    {
        final int half = MAX_MESSAGE_LENGTH / 2;
        return message == null || message.length() <= MAX_MESSAGE_LENGTH ? message :
            message.substring(0, half) + "..." + message.substring(message.length() - half);
    }

    /** The approximate heap usage. */
    long bytes()
    {
        return bytes;
    }

    int count()
    {
        return byId.size();
    }

    void expire(final long timeNs)
    {
        while (!byExpiry.isEmpty() && byExpiry.first().expiryNs <= timeNs)
        {
            final Outcome expired = byExpiry.pollFirst();
            byId.remove(expired.id);
            account(expired.id.caller, -expired.size());
        }
    }

    /** Returns the outcome of an earlier attempt; null if this is the first, and may run. */
    Outcome find(final Attempt attempt) throws Refusal
    {
        final Outcome earlier = byId.get(attempt.id);
        if (earlier != null && earlier.fingerprint != attempt.fingerprint)
        {
            throw new Refusal(Refusal.KEY_REUSED, "the idempotency key was used with another method or other " +
                "arguments, so this call was not executed: use a new key for each operation");
        }
        if (earlier == null && bytesByCaller.getOrDefault(attempt.id.caller, 0L) >= USED_PER_FREE * (MAX_BYTES - bytes))
        {
            throw new Refusal(Refusal.FULL, "the service has no space for another idempotency key of this caller: " +
                "retry when some have expired, and use a shorter retention or smaller results");
        }
        return earlier;
    }

    void add(final Attempt attempt, final String error, final byte[] response)
    {
        final Outcome outcome = new Outcome(attempt.id, attempt.fingerprint, attempt.expiryNs, error, response);
        byId.put(outcome.id, outcome);
        byExpiry.add(outcome);
        account(outcome.id.caller, outcome.size());
    }

    private void account(final String caller, final long change)
    {
        bytes += change;
        bytesByCaller.merge(caller, change, (used, added) -> used + added == 0 ? null : used + added);
    }

    void writeTo(final DataOutputStream out) throws IOException
    {
        out.writeInt(byExpiry.size());
        for (final Outcome outcome : byExpiry)
        {
            Blocks.write(out, outcome.id.caller.getBytes(StandardCharsets.UTF_8));
            out.writeLong(outcome.id.high);
            out.writeLong(outcome.id.low);
            out.writeLong(outcome.fingerprint);
            out.writeLong(outcome.expiryNs);
            out.writeUTF(outcome.error == null ? "" : outcome.error);
            Blocks.write(out, outcome.response);
        }
    }

    void clear()
    {
        expire(Long.MAX_VALUE);
    }

    /** Fills an empty table. */
    void restore(final DataInputStream in) throws IOException
    {
        for (int left = in.readInt(); left > 0; left--)
        {
            final String caller = new String(Blocks.read(in), StandardCharsets.UTF_8).intern();
            final Id id = new Id(caller, in.readLong(), in.readLong());
            if (byId.containsKey(id))
            {
                throw new IOException("the service's snapshot repeats an idempotency key");
            }
            final Attempt attempt = new Attempt(id, in.readLong(), in.readLong());
            final String error = in.readUTF();
            add(attempt, error.isEmpty() ? null : error, Blocks.read(in));
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

import io.synod.Caller;

/**
 * A call with its caller, its idempotency key, or both in this order:
 * <pre>
 * {"&#64;caller":["ann","ann/","ar",{"&#64;once":["order-17",60000,{"pay":[30]}]}]}
 * </pre>
 * The letters stand for the rights: {@code a} to append, {@code r} to read and {@code m} to administer. This is JSON,
 * but only this exact spelling counts. So a member recognizes a forged caller by its first bytes.
 *
 * @param caller null if there is none.
 * @param key    null if there is none.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record Envelope(Caller caller, IdempotencyKey key, byte[] call)
{
    public static final String CALLER = "{\"@caller\":[";
    public static final String ONCE = "{\"@once\":[";
    public static final List<String> NAMES = List.of("@caller", "@once");

    private static final String END = "]}";
    private static final int MAX_DIGITS = 18;

    public static String headOf(final Caller caller)
    {
        final String rights =
            (caller.mayAppend() ? "a" : "") + (caller.mayRead() ? "r" : "") + (caller.mayAdminister() ? "m" : "");
        return CALLER + quote(caller.name()) + quote(caller.prefix()) + quote(rights);
    }

    public static String headOf(final IdempotencyKey key)
    {
        return ONCE + quote(key.text()) + key.retentionMs() + ",";
    }

    private static String quote(final String text)
    {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\",";
    }

    public static byte[] wrap(final String head, final byte[] request)
    {
        final byte[] first = head.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(first.length + request.length + END.length())
            .put(first).put(request).put(END.getBytes(StandardCharsets.UTF_8)).array();
    }

    public static boolean isOne(final byte[] request, final int length)
    {
        return length > 2 && request[2] == '@' &&
            (new Reader(request, length).skip(CALLER) || new Reader(request, length).skip(ONCE));
    }

    public static Envelope open(final byte[] request, final int length) throws Refusal
    {
        final Reader in = new Reader(request, length);
        final Caller caller = in.skip(CALLER) ? in.readCaller() : null;
        final IdempotencyKey key = in.skip(ONCE) ? in.readKey() : null;
        return new Envelope(caller, key, Arrays.copyOfRange(request, in.at, in.limit));
    }

    /** Consumes a request from both ends. */
    private static final class Reader
    {
        private final byte[] bytes;
        private int at;
        private int limit;

        Reader(final byte[] bytes, final int limit)
        {
            this.bytes = bytes;
            this.limit = limit;
        }

        Caller readCaller() throws Refusal
        {
            cutEnd();
            final String name = readString();
            final String prefix = readString();
            final String rights = readString();
            require(!name.isEmpty());
            return new Caller(name, prefix, rights.contains("a"), rights.contains("r"), rights.contains("m"));
        }

        IdempotencyKey readKey() throws Refusal
        {
            cutEnd();
            try
            {
                return new IdempotencyKey(readString(), readNumber());
            }
            catch (final IllegalArgumentException ex)
            {
                throw new Refusal(Refusal.MALFORMED, ex.getMessage());
            }
        }

        boolean skip(final String text)
        {
            final boolean isNext = matches(at, text);
            at += isNext ? text.length() : 0;
            return isNext;
        }

        private boolean matches(final int index, final String text)
        {
            boolean isEqual = index >= at && limit - index >= text.length();
            for (int i = 0; isEqual && i < text.length(); i++)
            {
                isEqual = bytes[index + i] == text.charAt(i);
            }
            return isEqual;
        }

        private void cutEnd() throws Refusal
        {
            require(matches(limit - END.length(), END));
            limit -= END.length();
        }

        private String readString() throws Refusal
        {
            require(skip("\""));
            final StringBuilder text = new StringBuilder();
            while (!skip("\""))
            {
                final boolean isEscaped = skip("\\");
                require(at < limit && (isEscaped ? bytes[at] == '"' || bytes[at] == '\\' : bytes[at] >= ' '));
                text.append((char)bytes[at++]);
            }
            require(skip(","));
            return text.toString();
        }

        private long readNumber() throws Refusal
        {
            long number = 0;
            for (int digits = 0; !skip(","); digits++)
            {
                require(at < limit && digits < MAX_DIGITS && bytes[at] >= '0' && bytes[at] <= '9');
                number = 10 * number + bytes[at++] - '0';
            }
            return number;
        }

        private static void require(final boolean isValid) throws Refusal
        {
            if (!isValid)
            {
                throw new Refusal(Refusal.MALFORMED, "an idempotency key or a caller must be printable ASCII, and " +
                    "have no whitespace around it, as in {\"@once\":[\"key\",60000,{\"method\":[]}]}");
            }
        }
    }
}

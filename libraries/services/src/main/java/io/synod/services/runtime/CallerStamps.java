// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.services.contract.Envelope;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.events.EventQuery;
import io.synod.services.json.Schema;
import io.synod.services.oldformats.FormatMarks;

/**
 * Adds the verified caller to those requests that may need it, before they enter the log. It runs on the replica
 * thread, so it reads only the start of a request, and does not allocate for any other request.
 */
final class CallerStamps
{
    private static final String ELEMENT = ServiceMethod.callerElementOf("");
    private static final byte[] CALLER = bytesOf(Envelope.CALLER);
    private static final byte[] ONCE = bytesOf(Envelope.ONCE);
    private static final byte[] PLAIN = bytesOf("{\"");
    private static final byte[] TOO_LONG = bytesOf("{\"@too-long\":[]}");
    private static final int MAX_SCANNED_LENGTH = 256;

    /** How the plain calls of the methods with {@code ChecksCaller} start. */
    private byte[][] heads = {};
    private final BooleanSupplier isFormat1;
    private int maxCommandLength = Integer.MAX_VALUE;

    /** The schema is that of this member's code. {@code isFormat1} lags behind the log. */
    CallerStamps(final Schema schema, final BooleanSupplier isFormat1)
    {
        this.isFormat1 = isFormat1;
        add(schema);
    }

    /** Adds the methods of other code that this member may run. Call it before the member starts. */
    void add(final Schema schema)
    {
        final Stream<byte[]> added = schema.elements().keySet().stream().filter(element -> element.startsWith(ELEMENT))
            .map(element -> bytesOf("{\"" + element.substring(ELEMENT.length()) + "\""));
        heads = Stream.concat(Stream.of(heads), added).toArray(byte[][]::new);
    }

    static boolean isStamped(final DirectBuffer request, final int offset, final int length)
    {
        return startsWith(CALLER, request, offset, length);
    }

    /** Whether a request is the substitute for one that had no space for its caller. */
    static boolean isTooLong(final byte[] request, final int length)
    {
        return Arrays.equals(request, 0, length, TOO_LONG, 0, TOO_LONG.length);
    }

    void maxCommandLength(final int length)
    {
        maxCommandLength = length;
    }

    /** Returns the request with its caller; null if the rules for other requests apply. */
    DirectBuffer stamp(final Caller caller, final DirectBuffer request, final int offset, final int length)
    {
        // Format 1 rejects a call with a key in any case.
        final boolean hasKey = startsWith(ONCE, request, offset, length);
        if (!hasKey && !mayCheckCaller(request, offset, length))
        {
            return null;
        }
        final boolean isWithheld = !hasKey && isFormat1.getAsBoolean();
        if (isWithheld && !caller.prefix().isEmpty())
        {
            return null;
        }
        final byte[] call = new byte[length];
        request.getBytes(offset, call, 0, length);
        final byte[] stamped =
            isWithheld ? FormatMarks.withCallerWithheld(call) : Envelope.wrap(Envelope.headOf(caller), call);
        return new UnsafeBuffer(stamped.length > maxCommandLength ? TOO_LONG : stamped);
    }

    /** Whitespace or an escape can hide a method's name, so a request with an unusual start may be any call. */
    private boolean mayCheckCaller(final DirectBuffer request, final int offset, final int length)
    {
        if (heads.length == 0 || length == 0 || request.getByte(offset) == EventQuery.MARK)
        {
            return false;
        }
        for (final byte[] head : heads)
        {
            if (startsWith(head, request, offset, length))
            {
                return true;
            }
        }
        return !hasPlainName(request, offset, Math.min(length, MAX_SCANNED_LENGTH));
    }

    private static boolean hasPlainName(final DirectBuffer request, final int offset, final int length)
    {
        for (int i = PLAIN.length; i < length && request.getByte(offset + i) != '\\'; i++)
        {
            if (request.getByte(offset + i) == '"')
            {
                return startsWith(PLAIN, request, offset, length);
            }
        }
        return false;
    }

    private static boolean startsWith(final byte[] head, final DirectBuffer request, final int offset, final int length)
    {
        boolean isEqual = length >= head.length;
        for (int i = 0; isEqual && i < head.length; i++)
        {
            isEqual = request.getByte(offset + i) == head[i];
        }
        return isEqual;
    }

    private static byte[] bytesOf(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

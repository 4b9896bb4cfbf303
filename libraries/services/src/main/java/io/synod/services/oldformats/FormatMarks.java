// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.synod.services.contract.Refusal;
import io.synod.services.json.PlainJson;
import io.synod.services.upgrade.PreviousRelease;

/**
 * Marks a request that was written for an older format than the active version may have when it runs. That format
 * ignores a mark as whitespace, and a newer version refuses the request instead of misreading it. Logs have both marks,
 * so their bytes and positions are fixed.
 */
public final class FormatMarks
{
    /** Ends the refusal of a call in Jackson's form, which has no separate code because digests cover the codes. */
    private static final String WRONG_FORM = "{\"jacksonForm\":false}";

    /** Follows a request whose caller a member has left out, because format 1 seemed to be active. */
    private static final byte[] CALLER_WITHHELD = {'\t', '\r', '\t'};

    /** Replaces the last brace of a call that a client has written for the {@link JacksonMapping}. */
    private static final String JACKSON_FORM = "\t\r\t}";

    private FormatMarks()
    {
    }

    public static byte[] withCallerWithheld(final byte[] request)
    {
        return ByteBuffer.allocate(request.length + CALLER_WITHHELD.length).put(request).put(CALLER_WITHHELD).array();
    }

    /** Such a request must not pass for that of a client without a name. */
    public static boolean isCallerWithheld(final byte[] request, final int length)
    {
        final int start = Math.max(0, length - CALLER_WITHHELD.length);
        return Arrays.equals(request, start, length, CALLER_WITHHELD, 0, CALLER_WITHHELD.length);
    }

    public static byte[] asJacksonForm(final byte[] request)
    {
        return ByteBuffer.allocate(request.length - 1 + JACKSON_FORM.length()).put(request, 0, request.length - 1)
            .put(JACKSON_FORM.getBytes(StandardCharsets.US_ASCII)).array();
    }

    /** For a version with shapes. */
    public static void refuseJacksonForm(final String request) throws Refusal
    {
        if (request.endsWith(JACKSON_FORM))
        {
            throw new Refusal(Refusal.INACTIVE, PreviousRelease.WRONG_FORM_MESSAGE, WRONG_FORM);
        }
    }

    /** Whether a response comes from {@link #refuseJacksonForm}. */
    public static boolean isJacksonFormRefused(final byte[] response)
    {
        final PlainJson in = new PlainJson(response, response.length);
        if (!Refusal.INACTIVE.equals(errorOf(in)) || !in.skip(",\"message\":"))
        {
            return false;
        }
        final String message = in.readString();
        return in.skip(",\"fields\":" + WRONG_FORM) || PreviousRelease.WRONG_FORM_MESSAGE.equals(message);
    }

    /** Reads the start of a response, and returns the code of its error; null if it has none. */
    static String errorOf(final PlainJson in)
    {
        return in.skip("{\"sequence\":") && in.readLong() != null && in.skip(",\"error\":") ? in.readString() : null;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.agrona.DirectBuffer;

import io.synod.services.contract.Refusal;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.events.Blocks;

/**
 * Rejects a service's commands while its state is over its limit. Members measure the state at different times, and
 * may have different limits, so they enforce the quota through a command in the log: <code>{"@limit":[7,true,"remove"]}
 * </code> has the sequence of the measurement, whether the state was too large, and the methods that stay allowed.
 */
public final class StateQuota
{
    private static final String HEAD = "{\"@limit\":[";
    private static final byte[] HEAD_BYTES = HEAD.getBytes(StandardCharsets.US_ASCII);
    private static final Pattern ORDER =
        Pattern.compile(Pattern.quote(HEAD) + "(\\d{1,18}),(true|false)((?:,\"[^\"]++\")*+)]}");

    /** The order in force; empty if there was none. */
    private byte[] order = {};
    private long measuredSequence;
    private volatile boolean isOn;
    /** Quoted, each after a comma. */
    private String allowed = "";

    public static byte[] orderOf(final long sequence, final boolean isOn, final List<String> allowed)
    {
        return (HEAD + sequence + "," + isOn + quoted(allowed) + "]}").getBytes(StandardCharsets.UTF_8);
    }

    private static String quoted(final List<String> methods)
    {
        return methods.stream().map(method -> ",\"" + method + "\"").collect(Collectors.joining());
    }

    static boolean isOrder(final DirectBuffer request, final int offset, final int length)
    {
        boolean isEqual = length > HEAD.length();
        for (int i = 0; isEqual && i < HEAD.length(); i++)
        {
            isEqual = request.getByte(offset + i) == HEAD.charAt(i);
        }
        return isEqual;
    }

    /** Applies an order, unless it rests on an older measurement. Returns false if the request is no order. */
    boolean apply(final byte[] request, final int length)
    {
        if (length <= HEAD_BYTES.length ||
            !Arrays.equals(request, 0, HEAD_BYTES.length, HEAD_BYTES, 0, HEAD_BYTES.length))
        {
            return false;
        }
        final Matcher parts = ORDER.matcher(new String(request, 0, length, StandardCharsets.UTF_8));
        final boolean isOrder = parts.matches();
        if (isOrder && Long.parseLong(parts.group(1)) > measuredSequence)
        {
            order = Arrays.copyOf(request, length);
            measuredSequence = Long.parseLong(parts.group(1));
            isOn = Boolean.parseBoolean(parts.group(2));
            allowed = parts.group(3);
        }
        return isOrder;
    }

    /** Any thread may call this. */
    boolean isOn()
    {
        return isOn;
    }

    /** Whether an order with these arguments would change nothing. */
    boolean isSetTo(final boolean wantedOn, final List<String> methods)
    {
        return isOn == wantedOn && (!isOn || allowed.equals(quoted(methods)));
    }

    void check(final ServiceMethod method) throws Refusal
    {
        if (isOn && !method.isOfPresence() && !allowed.contains(quoted(List.of(method.name))))
        {
            throw new Refusal(Refusal.FULL, method.name + " has not run, because the service's state has reached its " +
                "limit: delete data with a command that withHeapLimit allows, or raise -Xmx or withHeapLimit");
        }
    }

    void writeTo(final DataOutputStream out) throws IOException
    {
        Blocks.write(out, order);
    }

    /** {@code stored} is the block that {@link #writeTo} has written, or empty. */
    void restore(final byte[] stored) throws IOException
    {
        order = new byte[0];
        measuredSequence = 0;
        isOn = false;
        if (stored.length > 0 && !apply(stored, stored.length))
        {
            throw new IOException("the limit in the service's snapshot is malformed");
        }
    }
}

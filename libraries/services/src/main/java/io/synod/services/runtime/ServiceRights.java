// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.services.contract.Refusal;
import io.synod.services.events.EventQuery;

/**
 * Confines clients whose credentials have a prefix to the events and presences that start with it. Calls that may
 * need their caller get it from {@link CallerStamps}, and are checked when they run.
 */
public final class ServiceRights implements StateLimit
{
    private static final byte[] DENIED = "{\"@denied\":[]}".getBytes(StandardCharsets.US_ASCII);

    /** Presence commands are shorter. Longer requests are not parsed, because that would delay the replica thread. */
    private static final int MAX_PARSED_LENGTH = 8 << 10;

    private final CallerStamps stamps;
    private final ServiceHeap heap;

    ServiceRights(final CallerStamps stamps, final ServiceHeap heap)
    {
        this.heap = heap;
        this.stamps = stamps;
    }

    static Refusal denial()
    {
        return new Refusal(Refusal.DENIED, "credentials with a prefix can only call methods with @ChecksCaller, and " +
            "use keys and presences that start with the prefix. No client may name its own caller");
    }

    /** Whether a request is the substitute for one that was denied. */
    public static boolean isDenied(final byte[] request, final int length)
    {
        return Arrays.equals(request, 0, length, DENIED, 0, DENIED.length);
    }

    @Override
    public void onMaxCommandLength(final int length)
    {
        stamps.maxCommandLength(length);
    }

    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        if (CallerStamps.isStamped(request, offset, length) || StateQuota.isOrder(request, offset, length))
        {
            refusals.accept("its request to a service names a caller or a limit, which only members may do");
            return new UnsafeBuffer(DENIED);
        }
        final DirectBuffer stamped = stamps.stamp(caller, request, offset, length);
        return stamped != null ? stamped : StateLimit.super.authorize(caller, request, offset, length, refusals);
    }

    @Override
    public DirectBuffer confined(
        final String prefix,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        final byte[] bytes = new byte[Math.min(length, ReplicatedStateMachine.Query.MAX_LENGTH)];
        request.getBytes(offset, bytes);
        if (bytes.length == length && isWithin(prefix, bytes))
        {
            return request;
        }
        refusals.accept("its credentials have a prefix, which does not cover this request to a service");
        return new UnsafeBuffer(DENIED);
    }

    private static boolean isWithin(final String prefix, final byte[] request)
    {
        if (EventQuery.isOne(request, request.length))
        {
            return EventQuery.isWithin(prefix.getBytes(StandardCharsets.UTF_8), request, request.length);
        }
        try
        {
            return request.length <= MAX_PARSED_LENGTH &&
                ((String)RequestReader.PRESENCE.read(request, request.length).arguments()[0]).startsWith(prefix);
        }
        catch (final Refusal notAPresence)
        {
            return false;
        }
    }

    @Override
    public long heapBytes()
    {
        return heap.usedBytes();
    }

    @Override
    public void onOthersHeap(final long bytes)
    {
        heap.othersBytes = bytes;
    }

    @Override
    public void onOtherLogsHeap(final long bytes)
    {
        heap.otherLogsBytes = bytes;
    }

    @Override
    public void onStart(final int memberId, final long availableBytes)
    {
        heap.availableBytes = availableBytes;
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return null;
    }

    @Override
    public byte[] ownCommand()
    {
        return heap.takeOrder();
    }

    @Override
    public String alarm()
    {
        return heap.alarm();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;

/**
 * A client that produces to a topic and consumes from it. A command counts as acknowledged when the consumer receives
 * it, so latency is from end to end. Records cycle through 1,024 keys.
 */
public abstract class TopicLoad extends AsyncClient
{
    public static final String NAME = "bench";
    public static final int PARTITIONS = 16;

    private static final int KEYS = 1024;
    private static final int MAX_IN_FLIGHT = 1 << 16;
    private static final long PROBE = -1;

    private final byte[][] keys = new byte[KEYS][];
    private final CountDownLatch probes = new CountDownLatch(KEYS);
    private volatile Throwable failure;

    protected TopicLoad()
    {
        super(MAX_IN_FLIGHT);
        Arrays.setAll(keys, key -> ("key-" + key).getBytes(StandardCharsets.US_ASCII));
    }

    /** Sends a record without waiting for it, and passes the outcome to {@link #onSent}. */
    protected abstract void send(byte[] key, byte[] value) throws Exception;

    /** Sends one record with each key, and waits until the consumer has received them all. Returns this client. */
    public final Client ready() throws Exception
    {
        for (final byte[] key : keys)
        {
            send(key, ByteBuffer.allocate(Long.BYTES).putLong(PROBE).array());
        }
        if (!probes.await(1, TimeUnit.MINUTES))
        {
            throw new IllegalStateException(probes.getCount() + " records were not consumed within a minute", failure);
        }
        return this;
    }

    /** Reports the outcome of a send, on any thread. A failure ends the run. */
    protected final void onSent(final Object result, final Throwable thrown)
    {
        if (thrown != null)
        {
            failure = thrown;
        }
    }

    /** Reports a consumed record, on any thread. */
    protected final void onConsumed(final byte[] value)
    {
        final long number = ByteBuffer.wrap(value).order(ByteOrder.nativeOrder()).getLong();
        if (number == PROBE)
        {
            probes.countDown();
        }
        else
        {
            acked(number);
        }
    }

    @Override
    public final boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (!begin())
        {
            return false;
        }
        try
        {
            send(keys[(int)(number % KEYS)], Client.copyOf(command, length));
        }
        catch (final Exception ex)
        {
            throw new IllegalStateException("a record cannot be sent", ex);
        }
        return true;
    }

    @Override
    public final int poll(final Acks listener)
    {
        if (failure != null)
        {
            throw new IllegalStateException("a record was not stored", failure);
        }
        return super.poll(listener);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.util.Arrays;
import java.util.Properties;

import org.agrona.DirectBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.bench.system.Client;
import io.synod.node.ClientBuilder;
import io.synod.node.SynodClient;

/**
 * A Synod client with several appenders, because one session's 1,024 commands in flight cannot fill a high-latency
 * link. The client moves to the next appender only when the current one is full. It numbers acknowledgements in the
 * order of their arrival, not by command.
 */
final class Sessions implements Client, AckHandler
{
    private static final int APPENDERS = 32;
    /**
     * The most commands in flight per session, which is the default of {@code limits.rememberedRequests}. An appender
     * accepts more commands, but defers them.
     */
    private static final int PER_SESSION = 1024;

    private final SynodClient client;
    private final Appender[] appenders = new Appender[APPENDERS];
    private int opened = 1;
    private int current;
    private long acknowledged;
    private Acks acks;

    Sessions(final Properties options)
    {
        final ClientBuilder builder = SynodClient.builder(options.getProperty("members"));
        options.stringPropertyNames().forEach(name -> builder.option(name, options.getProperty(name)));
        client = builder.connect();
        appenders[0] = client.newAppender();
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        for (int tried = 0; tried < opened; tried++)
        {
            final Appender appender = appenders[current];
            final long result =
                appender.inFlight() < PER_SESSION ? appender.offer(command, 0, length) : Appender.BACK_PRESSURED;
            if (result > 0)
            {
                return true;
            }
            if (result == Appender.TOO_LONG)
            {
                throw new IllegalArgumentException(Appender.describe(result));
            }
            current = (current + 1) % opened;
        }
        return false;
    }

    /** Opens enough appenders for this many commands in flight, and closes the others. */
    void prepareFor(final int inFlight)
    {
        final int needed = Math.min(APPENDERS, (inFlight + PER_SESSION - 1) / PER_SESSION);
        Arrays.stream(appenders, Math.min(needed, opened), opened).forEach(Appender::close);
        for (int i = opened; i < needed; i++)
        {
            appenders[i] = client.newAppender();
        }
        opened = needed;
        current = 0;
    }

    @Override
    public int poll(final Acks listener)
    {
        acks = listener;
        int work = 0;
        for (int i = 0; i < opened; i++)
        {
            work += appenders[i].poll(this);
        }
        return work;
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        acks.onAck(acknowledged++);
    }

    @Override
    public void onUnknown(final long requestId)
    {
        throw new IllegalStateException(Appender.describe(Appender.UNKNOWN));
    }

    @Override
    public void close()
    {
        client.close();
    }
}

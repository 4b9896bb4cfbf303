// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.HdrHistogram.Histogram;

import io.synod.bench.system.Bus;
import io.synod.bench.system.EmbeddedContender;

/**
 * The main class of an application with an embedded member. One thread sends, and the system's threads deliver. A
 * message is in flight until its sender has received it. Other requests are answered as by {@link MemberMain}.
 */
public final class BusMain
{
    /** Starts sending. Followed by the number of messages to keep in flight. */
    public static final String SEND = "SEND ";
    /** Stops sending. The response is the number of this member's messages, including those in flight. */
    public static final String STOP = "STOP";
    /** Asks how many messages have been delivered. */
    public static final String PROGRESS = "PROGRESS";
    public static final String BEGIN = "BEGIN";
    /** The response is the deliveries per second since {@link #BEGIN}, and a histogram of the own messages' delays. */
    public static final String END = "END";
    /** Followed by a number of deliveries to wait for. The response is a summary of their order. */
    public static final String ORDER = "ORDER ";

    private static final int PAYLOAD = 100;
    private static final int SENDER_OFFSET = 0;
    private static final int NUMBER_OFFSET = 8;
    private static final int SENT_OFFSET = 16;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HIGHEST_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long DRAIN_POLL_MILLIS = 5;

    private final int memberId;
    private final Semaphore permits = new Semaphore(0);
    private final DeliveryOrder order;
    private final Histogram delays = new Histogram(HIGHEST_NS, 3);
    /** The new messages for each own one that is delivered: 1 while sending, and otherwise 0. */
    private int refill;
    /** All permits so far. Each becomes a message. */
    private long permitted;
    private long beginNs;
    private long countAtBegin;

    private BusMain(final int memberId, final int members)
    {
        this.memberId = memberId;
        order = new DeliveryOrder(members);
    }

    /** The arguments are the member's id and a {@link RunSpec}. */
    public static void main(final String[] args) throws Exception
    {
        final RunSpec spec = RunSpec.parse(args);
        final BusMain main = new BusMain(Integer.parseInt(args[0]), spec.setup().members());
        try (Bus bus = ((EmbeddedContender)spec.loadContender()).join(spec.setup(), main.memberId, main::onMessage))
        {
            new Thread(() -> main.sendAll(bus), "bench-sender").start();
            Requests.serve(request -> main.respond(request, bus));
        }
        System.exit(0);
    }

    private void sendAll(final Bus bus)
    {
        try
        {
            for (long number = 0; true; number++)
            {
                if (!permits.tryAcquire())
                {
                    bus.flush();
                    permits.acquire();
                }
                final byte[] message = new byte[PAYLOAD];
                LONGS.set(message, SENDER_OFFSET, (long)memberId);
                LONGS.set(message, NUMBER_OFFSET, number);
                LONGS.set(message, SENT_OFFSET, System.nanoTime());
                bus.send(message);
            }
        }
        catch (final Exception ex)
        {
            ex.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private synchronized void onMessage(final byte[] bytes, final int offset)
    {
        final int sender = (int)(long)LONGS.get(bytes, offset + SENDER_OFFSET);
        order.add(sender, (long)LONGS.get(bytes, offset + NUMBER_OFFSET));
        if (sender == memberId)
        {
            delays.recordValue(Math.min(HIGHEST_NS, System.nanoTime() - (long)LONGS.get(bytes, offset + SENT_OFFSET)));
            // Without a branch, which would make the JIT discard this method at the end of the first turn.
            permit(refill);
        }
    }

    private void permit(final int messages)
    {
        permitted += messages;
        permits.release(messages);
    }

    private Object respond(final String request, final Bus bus) throws InterruptedException
    {
        if (request.startsWith(SEND))
        {
            return start(Integer.parseInt(request.substring(SEND.length())));
        }
        if (request.startsWith(ORDER))
        {
            return awaitOrder(Long.parseLong(request.substring(ORDER.length())));
        }
        return switch (request)
        {
            case STOP -> stop();
            case PROGRESS -> delivered();
            case BEGIN -> begin();
            case END -> end();
            default -> bus.isLeader();
        };
    }

    private synchronized long start(final int window)
    {
        refill = 1;
        permit(window);
        return permitted;
    }

    private synchronized long stop()
    {
        refill = 0;
        return permitted;
    }

    private synchronized long delivered()
    {
        return order.count();
    }

    private synchronized long begin()
    {
        delays.reset();
        beginNs = System.nanoTime();
        countAtBegin = order.count();
        return countAtBegin;
    }

    private synchronized String end()
    {
        final double rate = (order.count() - countAtBegin) * 1e9 / (System.nanoTime() - beginNs);
        return rate + " " + Histograms.toWord(delays);
    }

    private String awaitOrder(final long count) throws InterruptedException
    {
        final long deadlineNs = System.nanoTime() + DRAIN_NS;
        while (delivered() < count && System.nanoTime() - deadlineNs < 0)
        {
            Thread.sleep(DRAIN_POLL_MILLIS);
        }
        synchronized (this)
        {
            return order.summary();
        }
    }
}

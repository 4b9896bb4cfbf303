// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.TreeMap;

/** A bank in which larger sums arrive later than they leave: by timers. */
final class SlowBank extends Bank
{
    private static final int AT_ONCE = 30;
    private static final long NS_FOR_EACH = 3_000_000L;

    private record Payment(int to, int amount)
    {
    }

    private final Map<Long, Payment> underWay = new TreeMap<>();
    private Timers timers;
    private long payments;

    @Override
    public void onStart(final Timers newTimers)
    {
        timers = newTimers;
    }

    @Override
    int total()
    {
        return super.total() + underWay.values().stream().mapToInt(Payment::amount).sum();
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final int from = command.buffer().getByte(command.offset());
        final int amount = command.buffer().getByte(command.offset() + 2);
        if (balances[from] >= amount)
        {
            balances[from] -= amount;
            underWay.put(++payments, new Payment(command.buffer().getByte(command.offset() + 1), amount));
            timers.schedule(payments, command.timeNs() + NS_FOR_EACH * Math.max(0, amount - AT_ONCE));
        }
        reply(reply, balances[from]);
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        final Payment payment = underWay.remove(timerId);
        balances[payment.to()] += payment.amount();
    }

    @Override
    void write(final DataOutputStream out) throws IOException
    {
        super.write(out);
        out.writeLong(payments);
        out.writeInt(underWay.size());
        for (final Map.Entry<Long, Payment> entry : underWay.entrySet())
        {
            out.writeLong(entry.getKey());
            out.writeInt(entry.getValue().to());
            out.writeInt(entry.getValue().amount());
        }
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        super.restore(in);
        final DataInputStream data = new DataInputStream(in);
        payments = data.readLong();
        underWay.clear();
        for (int left = data.readInt(); left > 0; left--)
        {
            underWay.put(data.readLong(), new Payment(data.readInt(), data.readInt()));
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.synod.port.Outbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;

/** An outbox that writes what it is given down, one line a message, and is full when the test says so. */
public final class RecordingOutbox implements Outbox
{
    private final List<String> lines = new ArrayList<>();
    private int room = Integer.MAX_VALUE;

    /** From now on only this many messages find room. */
    public void room(final int messages)
    {
        room = messages;
    }

    /** From now on there is always room. */
    public void roomForAll()
    {
        room = Integer.MAX_VALUE;
    }

    /** What was sent since the last call, forgotten hereby. */
    public List<String> take()
    {
        final List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }

    /** What was sent since the last call but heartbeats, forgotten hereby. */
    public List<String> takeAllButHeartbeats()
    {
        return take().stream().filter(line -> !line.startsWith("heartbeat ")).toList();
    }

    @Override
    public boolean sendPrepare(final int to, final long ballot, final long fromSlot)
    {
        return add("prepare -> %d %s from %d", to, Ballot.toString(ballot), fromSlot);
    }

    @Override
    public boolean sendPromise(final int to, final long ballot, final PromisePart part)
    {
        final StringBuilder headers = new StringBuilder();
        for (int i = 0; i < part.count(); i++)
        {
            headers.append(' ').append(part.slot(i)).append('@');
            headers.append(part.kind(i) == EntryKind.FAULTY ? "faulty" : Ballot.toString(part.ballot(i)));
        }
        return add("promise -> %d %s chain %s [%d, %d] decided %d slots [%d, %d)%s:%s", to, Ballot.toString(ballot),
            Ballot.toString(part.chainBallot()), part.chainFrom(), part.acceptedThrough(), part.decidedThrough(),
            part.fromSlot(), part.slotLimit(), part.isLast() ? " last" : "", headers);
    }

    @Override
    public boolean sendAccept(
        final int to,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        return add("accept -> %d %s slot %d chain from %d recoveryEnd %d decided %d", to, Ballot.toString(ballot),
            entry.slot(), chainFrom, recoveryEnd, decidedThrough);
    }

    @Override
    public boolean sendReAccept(
        final int to,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        return add("reAccept -> %d %s slot %d chain from %d recoveryEnd %d decided %d", to, Ballot.toString(ballot),
            entry.slot(), chainFrom, recoveryEnd, decidedThrough);
    }

    @Override
    public boolean sendAccepted(final int to, final long ballot, final long acceptedThrough)
    {
        return add("accepted -> %d %s through %d", to, Ballot.toString(ballot), acceptedThrough);
    }

    @Override
    public boolean sendLeaderVote(final int to, final long ballot, final long acceptedThrough)
    {
        return add("leader vote -> %d %s through %d", to, Ballot.toString(ballot), acceptedThrough);
    }

    @Override
    public boolean sendGap(final int to, final long ballot, final long expectedSlot, final boolean isReport)
    {
        return add("gap -> %d %s expected %d", to, Ballot.toString(ballot), expectedSlot);
    }

    @Override
    public boolean sendNack(final int to, final long ballot, final long promisedBallot)
    {
        return add("nack -> %d %s promised %s", to, Ballot.toString(ballot), Ballot.toString(promisedBallot));
    }

    @Override
    public boolean sendHeartbeat(final int to, final Heartbeat heartbeat)
    {
        return add("heartbeat -> %d leader %s decided %d", to, Ballot.toString(heartbeat.leaderBallot()),
            heartbeat.decidedThrough());
    }

    @Override
    public boolean sendFetch(final int to, final long fromSlot, final long slotLimit)
    {
        return add("fetch -> %d [%d, %d)", to, fromSlot, slotLimit);
    }

    @Override
    public boolean sendFill(final int to, final long decidedThrough, final Entry entry)
    {
        return add("fill -> %d %d@%s decided %d", to, entry.slot(), Ballot.toString(entry.ballot()), decidedThrough);
    }

    @Override
    public boolean sendHandOver(final int to, final long ballot, final boolean isAutomatic)
    {
        return add("handOver -> %d %s", to, Ballot.toString(ballot));
    }

    private boolean add(final String format, final Object... arguments)
    {
        if (room == 0)
        {
            return false;
        }
        room--;
        lines.add(String.format(Locale.ROOT, format, arguments));
        return true;
    }
}

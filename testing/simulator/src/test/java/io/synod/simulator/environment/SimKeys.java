// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;

import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Sessions;

/**
 * Encrypts the members' frames with the production {@link Sessions}. A member loses its encryption sessions when it
 * crashes. Handshake messages suffer the same network faults as frames, and tampered copies of datagrams are injected.
 */
public final class SimKeys extends SimPart implements FrameCipher
{
    /** Stands in for an Aeron status message, which shows a sender that its session is alive. Every frame is longer. */
    private static final byte[] STATUS = {0};
    private static final double REPLY_CHANCE = 0.5;
    private static final double TAMPER_CHANCE = 0.05;

    private final Keys keys = Keys.create();
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    private final SimNetwork network;
    /** The sessions of each member; null while the member is down. */
    private final Sessions[] sessions;

    public SimKeys(final SimOptions options, final EventQueue events, final SimNetwork network)
    {
        super(options, events, new SimRandom(options.seed(), "keys"));
        this.network = network;
        sessions = new Sessions[options.memberCount()];
        Arrays.setAll(sessions, memberId -> new Sessions(keys));
    }

    @Override
    public void onStartOrCrash(final int memberId, final boolean isAlive)
    {
        sessions[memberId] = isAlive ? new Sessions(keys) : null;
    }

    @Override
    public void send(final int from, final int to, final byte[] frame)
    {
        if (sessions[from].seal(ByteBuffer.wrap(frame), address(to), socket(from), buffer, events.nowNs()))
        {
            socket(from).send(buffer, address(to));
        }
    }

    @Override
    public byte[] open(final int from, final int to, final byte[] datagram)
    {
        if (sessions[to] == null)
        {
            return null;
        }
        if (random.chance(TAMPER_CHANCE))
        {
            final byte[] changed = datagram.clone();
            changed[random.between(0, changed.length - 1)] ^= (byte)random.between(1, 255);
            final long refused = sessions[to].refused();
            unseal(from, to, changed);
            Violation.check(sessions[to].refused() > refused, "K1",
                "a modified datagram from member {} to member {} was not rejected", from, to);
        }
        final byte[] frame = unseal(from, to, datagram);
        if (frame == null || Arrays.equals(frame, STATUS))
        {
            return null;
        }
        Violation.check(unseal(from, to, datagram) == null, "K2",
            "a replayed datagram from member {} to member {} was accepted again", from, to);
        if (random.chance(REPLY_CHANCE) && sessions[to].sealReply(ByteBuffer.wrap(STATUS), address(from), buffer))
        {
            socket(to).send(buffer, address(from));
        }
        return frame;
    }

    private byte[] unseal(final int from, final int to, final byte[] datagram)
    {
        buffer.clear().put(datagram);
        return sessions[to].open(buffer, address(from), socket(to), probe -> null, events.nowNs()) == null ? null :
            Arrays.copyOf(buffer.array(), buffer.position());
    }

    private Sessions.Socket socket(final int memberId)
    {
        return (datagram, to) ->
        {
            final byte[] bytes = new byte[datagram.remaining()];
            datagram.get(bytes);
            network.carry(memberId, to.getPort(), bytes);
        };
    }

    private static InetSocketAddress address(final int memberId)
    {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), memberId);
    }
}

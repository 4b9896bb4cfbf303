// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;

import io.synod.annotation.Internal;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.driver.ProbeHandler;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Sessions;

/**
 * Queries a member that does not respond over Aeron, with a plain UDP datagram. A probe needs neither the right cluster
 * name nor the media driver, which a stalled disk can block.
 *
 * <pre>
 *   0        4      8        16         20      24      32       40           41
 *   +--------+------+--------+----------+-------+-------+--------+------------+------+-------+-------+
 *   | "SYNO" | ? !  | nonce  | memberId | alarm | ageMs | notMet | nameLength | name | cause | zeros | 512 bytes
 *   +--------+------+--------+----------+-------+-------+--------+------------+------+-------+-------+
 * </pre>
 * Numbers are big-endian. A query has only the first four fields, and its {@code memberId} is the asking member's, or
 * -1. A query is padded to the length of a reply, which rules out amplification attacks. Aeron drops these datagrams,
 * because their fifth byte is not a version of its protocol.
 */
@Internal
public final class Probe
{
    /** The id of an asker that is not a member, such as a command-line tool. */
    public static final int NOBODY = -1;

    static final int LENGTH = ProbeHandler.LENGTH;
    /** The maximum length of an encrypted probe, with room for a client's longest possible name and access rights. */
    static final int MAX_SEALED_LENGTH = 3 * LENGTH;
    static final int MAGIC = ProbeHandler.MAGIC;
    static final int QUERY = ProbeHandler.QUERY;

    private static final int REPLY = '!' << 24;
    private static final int MAX_NAME_LENGTH = 100;
    private static final int TRIES = 3;
    private static final int NO_ALARM = -1;

    public enum Reach
    {
        /** The host reports that no process listens at the port. */
        REFUSED,

        /** No reply arrived. */
        SILENT,

        /** The member replied. */
        ANSWERED
    }

    /**
     * The state that a member reports about itself.
     *
     * @param notMet a bit set of the peers that it still has to hear from before it participates.
     * @param alarm  its most severe alarm; null if it has none.
     */
    public record Reply(int memberId, String clusterName, long notMet, Alarm alarm)
    {
        /** Whether the member belongs to the named cluster, judging by the part of the name that fits into a reply. */
        public boolean isOf(final String name)
        {
            final String sent = new String(printable(name, MAX_NAME_LENGTH), StandardCharsets.US_ASCII);
            return clusterName.equals(Alarm.causeOf(sent));
        }

        /** Returns the reply as a datagram that is ready to send. */
        ByteBuffer encode(final long nonce)
        {
            final byte[] name = printable(clusterName, MAX_NAME_LENGTH);
            final ByteBuffer buffer = ByteBuffer.allocate(LENGTH)
                .putInt(MAGIC).putInt(REPLY).putLong(nonce)
                .putInt(memberId)
                .putInt(alarm == null ? NO_ALARM : alarm.kind().ordinal())
                .putLong(alarm == null ? 0 : alarm.ageMs())
                .putLong(notMet)
                .put((byte)name.length).put(name);
            buffer.put(printable(alarm == null ? "" : alarm.cause(), buffer.remaining()));
            return buffer.clear();
        }

        private static byte[] printable(final String text, final int limit)
        {
            final String cause = Alarm.causeOf(text);
            return cause.substring(0, Math.min(limit, cause.length())).getBytes(StandardCharsets.US_ASCII);
        }

        /** Parses a datagram, or returns null if it is not a reply to this nonce. */
        static Reply decode(final ByteBuffer buffer, final long nonce)
        {
            if (buffer.remaining() != LENGTH || buffer.getInt() != MAGIC || buffer.getInt() != REPLY ||
                buffer.getLong() != nonce)
            {
                return null;
            }
            final int memberId = buffer.getInt();
            final int kind = buffer.getInt();
            final long ageMs = buffer.getLong();
            final long notMet = buffer.getLong();
            final int nameLength = buffer.get();
            if (nameLength < 0 || nameLength > MAX_NAME_LENGTH)
            {
                return null;
            }
            final String name = text(buffer, nameLength);
            final String cause = text(buffer, buffer.remaining()).replace("\0", "");
            return new Reply(memberId, Alarm.causeOf(name), notMet, kind == NO_ALARM ? null :
                new Alarm(AlarmKind.of(kind), Math.max(0, ageMs), Alarm.causeOf(cause)));
        }

        private static String text(final ByteBuffer buffer, final int length)
        {
            final byte[] bytes = new byte[length];
            buffer.get(bytes);
            return new String(bytes, StandardCharsets.US_ASCII);
        }
    }

    /** The outcome of a probe, and the reply, which is null unless the member answered. */
    public record Result(Reach reach, Reply reply)
    {
        /** No reply arrived. */
        public static final Result SILENT = new Result(Reach.SILENT, null);
    }

    private Probe()
    {
    }

    /** Probes a member of a cluster that has no key file. */
    public static Result ask(final MemberAddress address, final int asker, final int timeoutMs)
    {
        return ask(address, null, asker, timeoutMs);
    }

    /**
     * Probes a member up to three times, and waits for its reply.
     *
     * @param keys      the credentials; null if the cluster has no key file.
     * @param asker     the id of the asking member, or {@link #NOBODY}.
     * @param timeoutMs the timeout of each attempt; at least 1.
     */
    public static Result ask(final MemberAddress address, final Keys keys, final int asker, final int timeoutMs)
    {
        final long nonce = ThreadLocalRandom.current().nextLong();
        final ByteBuffer plain = ByteBuffer.allocate(LENGTH)
            .putInt(MAGIC).putInt(QUERY).putLong(nonce).putInt(asker).clear();
        try (DatagramSocket socket = new DatagramSocket())
        {
            // Only a connected socket reports an unreachable port.
            socket.connect(new InetSocketAddress(address.host(), address.port()));
            socket.setSoTimeout(timeoutMs);
            for (int i = 0; i < TRIES; i++)
            {
                final byte[] query = (keys == null ? plain : Sessions.sealPlain(keys, i, plain.clear())).array();
                socket.send(new DatagramPacket(query, query.length));
                final Reply reply = receive(socket, keys, nonce);
                if (reply != null)
                {
                    return new Result(Reach.ANSWERED, reply);
                }
            }
            return Result.SILENT;
        }
        catch (final PortUnreachableException ex)
        {
            return new Result(Reach.REFUSED, null);
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            // The name cannot be resolved, or there is no route to the address.
            return Result.SILENT;
        }
    }

    private static Reply receive(final DatagramSocket socket, final Keys keys, final long nonce) throws IOException
    {
        final DatagramPacket packet = new DatagramPacket(new byte[MAX_SEALED_LENGTH], MAX_SEALED_LENGTH);
        try
        {
            socket.receive(packet);
            final ByteBuffer datagram = ByteBuffer.wrap(packet.getData(), 0, packet.getLength());
            final ByteBuffer plain = keys == null ? datagram : Sessions.openPlain(keys, datagram);
            return plain == null ? null : Reply.decode(plain, nonce);
        }
        catch (final SocketTimeoutException ex)
        {
            return null;
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.nio.file.Path;

import io.aeron.driver.Configuration;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import org.agrona.BitUtil;
import org.agrona.SystemUtil;

import io.synod.protocol.ConfigException;

/**
 * The configuration of the transport.
 * <p>
 * A stream needs memory for three terms at its sender and three at its receiver. It is allocated page by page at the
 * first write, and then kept, so streams that exist in large numbers should have small terms. For streams from a member
 * to a client all memory is allocated when the client connects. The longest frame of a stream, and so the longest
 * datagram, is an eighth of a term.
 *
 * @param driverMode           threads or process of the media driver.
 * @param driverDirectory      directory of the media driver's files; with {@link DriverMode#EXTERNAL} that of the
 *                             running driver. If it is empty, a new directory is made at launch: in {@code /dev/shm} if
 *                             that has 512 MiB free, otherwise in {@code java.io.tmpdir}. Its name consists of
 *                             {@code synod}, the user's name, the process id and a random suffix, and only the user can
 *                             read it. It is deleted at close, or at a later launch if the process was killed. If a
 *                             directory is given, a lock file with the same name and {@code .lock} stays beside it.
 * @param peerTermLength       bytes of a term of streams between members, for frames that are too long for terms of 1
 *                             MiB. The default of 16 MiB allows frames up to 2 MiB, so that batches of somewhat more
 *                             than 1 MiB fit with their heads.
 * @param requestTermLength    bytes of a term of streams from a client to a member, which limits the length of
 *                             commands. The default of 16 MiB allows frames up to 2 MiB. This is an upper bound: terms
 *                             are 1 MiB long, and grow only while a client sends frames above 128 KiB.
 * @param answersTermLength    bytes of a term of streams with answers to a client. The default of 256 KiB allows frames
 *                             up to 32 KiB, and needs 772 KiB at the member.
 * @param commandsTermLength   bytes of a term of streams with commands to a client that subscribes. Half of a term may
 *                             be in flight: with the default of 1 MiB as much as the receiver's window. It needs 3 MiB
 *                             at the member.
 * @param mtuLength            bytes of a datagram to other machines. The default of 1408 fits Ethernet and the usual
 *                             tunnels without fragmentation, where one lost fragment would lose the whole datagram. Use
 *                             8960 if all networks on the way support jumbo frames.
 * @param loopbackMtuLength    bytes of a datagram, or of a fragment in shared memory, on this machine. Longer datagrams
 *                             need fewer system calls, and are not fragmented here. The default is 32 KiB on Linux, and
 *                             8 KiB elsewhere because some systems send at most 9216 bytes.
 * @param socketBufferLength   bytes that the kernel buffers until the driver reads them. If the system grants less
 *                             ({@code net.core.rmem_max}), that is used. Not used with {@link DriverMode#EXTERNAL}.
 * @param receiverWindowLength bytes that a sender may be ahead of its receiver. At most half of the granted socket
 *                             buffer is used, so that two senders cannot overrun it. Not used with
 *                             {@link DriverMode#EXTERNAL}.
 * @param keys                 file with the keys that seal each datagram; empty for none, which lets everybody who
 *                             reaches a member do everything. Not possible with {@link DriverMode#EXTERNAL}.
 */
public record TransportConfig(
    DriverMode driverMode,
    String driverDirectory,
    int peerTermLength,
    int requestTermLength,
    int answersTermLength,
    int commandsTermLength,
    int mtuLength,
    int loopbackMtuLength,
    int socketBufferLength,
    int receiverWindowLength,
    String keys)
{
    /** Length of the longest datagram that Aeron sends. */
    public static final int MAX_MTU_LENGTH = Configuration.MAX_UDP_PAYLOAD_LENGTH;

    private static final int DEFAULT_LOOPBACK_MTU_LENGTH = SystemUtil.isLinux() ? 32 << 10 : 8 << 10;

    /** Least length of a datagram: every network supports it. */
    public static final int MIN_MTU_LENGTH = 512;

    /** System property with the file of keys for programs whose configuration names none. */
    public static final String KEYS_PROPERTY = "synod.keys";

    private static final int MAX_BUFFER_LENGTH = 1 << 30;

    public TransportConfig
    {
        if (driverMode == DriverMode.EXTERNAL && driverDirectory.isEmpty())
        {
            throw new ConfigException(
                "transport.driverDirectory is empty, must be that of the running driver if driverMode=EXTERNAL");
        }
        if (driverMode == DriverMode.EXTERNAL && !keys.isEmpty())
        {
            throw new ConfigException("transport.keys=" + keys + " is not possible with driverMode=EXTERNAL, where " +
                "another process has the sockets: leave out one of the two");
        }
        checkTerm("peerTermLength", peerTermLength);
        checkTerm("requestTermLength", requestTermLength);
        checkTerm("answersTermLength", answersTermLength);
        checkTerm("commandsTermLength", commandsTermLength);
        checkMtu("mtuLength", mtuLength);
        checkMtu("loopbackMtuLength", loopbackMtuLength);
        atMost("socketBufferLength", socketBufferLength, "limit", MAX_BUFFER_LENGTH);
        atMost("receiverWindowLength", receiverWindowLength, "socketBufferLength", socketBufferLength);
        atMost("receiverWindowLength", receiverWindowLength, "peerTermLength/2", peerTermLength / 2);
        atMost("mtuLength", mtuLength, "receiverWindowLength", receiverWindowLength);
        atMost("loopbackMtuLength", loopbackMtuLength, "receiverWindowLength", receiverWindowLength);
    }

    /** Without keys. */
    public TransportConfig(
        final DriverMode driverMode,
        final String driverDirectory,
        final int peerTermLength,
        final int requestTermLength,
        final int answersTermLength,
        final int commandsTermLength,
        final int mtuLength,
        final int loopbackMtuLength,
        final int socketBufferLength,
        final int receiverWindowLength)
    {
        this(driverMode, driverDirectory, peerTermLength, requestTermLength, answersTermLength, commandsTermLength,
            mtuLength, loopbackMtuLength, socketBufferLength, receiverWindowLength, "");
    }

    private static void checkTerm(final String option, final int length)
    {
        if (!BitUtil.isPowerOfTwo(length) || length < LogBufferDescriptor.TERM_MIN_LENGTH ||
            length > LogBufferDescriptor.TERM_MAX_LENGTH)
        {
            throw new ConfigException("transport." + option + "=" + length + " must be a power of two in [" +
                LogBufferDescriptor.TERM_MIN_LENGTH + ", " + LogBufferDescriptor.TERM_MAX_LENGTH + "]");
        }
    }

    private static void checkMtu(final String option, final int length)
    {
        if (length < MIN_MTU_LENGTH || length > MAX_MTU_LENGTH || length % FrameDescriptor.FRAME_ALIGNMENT != 0)
        {
            throw new ConfigException("transport." + option + "=" + length + " must be a multiple of " +
                FrameDescriptor.FRAME_ALIGNMENT + " in [" + MIN_MTU_LENGTH + ", " + MAX_MTU_LENGTH + "]");
        }
    }

    private static void atMost(final String option, final int value, final String limit, final int limitValue)
    {
        if (value > limitValue)
        {
            throw new ConfigException(
                "transport." + option + "=" + value + " must be <= " + limit + "=" + limitValue);
        }
    }

    /**
     * Checks that the media driver, which deletes its directory, would not delete another one. To be called before
     * anything is opened.
     *
     * @param option    that names the other directory, for the error message.
     * @param directory that must not be deleted.
     * @throws ConfigException if one of the two contains the other.
     */
    public void checkApartFrom(final String option, final Path directory)
    {
        if (driverMode != DriverMode.EXTERNAL && !driverDirectory.isEmpty() &&
            DriverDirectory.overlap(Path.of(driverDirectory), directory))
        {
            throw new ConfigException("transport.driverDirectory=" + driverDirectory + " must not be " + option + "=" +
                directory + ", nor lie in it, nor around it: it is deleted with all that is in it when the media " +
                "driver starts and ends; name a directory elsewhere");
        }
    }

    /**
     * The default configuration, with the media driver in the caller's duty cycle, and the keys that the system
     * property {@value #KEYS_PROPERTY} names, if it is set.
     *
     * @return a configuration.
     */
    public static TransportConfig defaults()
    {
        return new TransportConfig(
            DriverMode.INVOKER, "", 16 << 20, 16 << 20, 256 << 10, 1 << 20, 1408,
            DEFAULT_LOOPBACK_MTU_LENGTH, 2 << 20, 512 << 10, System.getProperty(KEYS_PROPERTY, ""));
    }

    /**
     * The length of the longest frame of a stream.
     *
     * @param termLength bytes of a term of the stream.
     * @return bytes, head and body together.
     */
    public static int maxFrameLength(final int termLength)
    {
        return FrameDescriptor.computeMaxMessageLength(termLength);
    }

    public TransportConfig withDriverMode(final DriverMode newDriverMode)
    {
        return new TransportConfig(newDriverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys);
    }

    public TransportConfig withDriverDirectory(final String newDriverDirectory)
    {
        return new TransportConfig(driverMode, newDriverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys);
    }

    /**
     * Copies this configuration for a media driver that runs already.
     *
     * @param directory of its files.
     * @return a configuration.
     * @throws ConfigException if there are keys, which that driver would not use.
     */
    public TransportConfig withExternalDriver(final String directory)
    {
        return withDriverDirectory(directory).withDriverMode(DriverMode.EXTERNAL);
    }

    /** For more clients of a media driver that was launched with this configuration, and so has its keys. */
    public TransportConfig withSharedDriver(final String directory)
    {
        return new TransportConfig(DriverMode.EXTERNAL, directory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, plainLength(mtuLength), plainLength(loopbackMtuLength),
            socketBufferLength, receiverWindowLength, "");
    }

    /** Bytes of a datagram before it is sealed, if there are keys. */
    int plainLength(final int datagramLength)
    {
        return keys.isEmpty() ? datagramLength : Math.max(MIN_MTU_LENGTH, datagramLength - SealedSockets.ROOM);
    }

    public TransportConfig withPeerTermLength(final int newPeerTermLength)
    {
        return new TransportConfig(driverMode, driverDirectory, newPeerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys);
    }

    public TransportConfig withRequestTermLength(final int newRequestTermLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, newRequestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys);
    }

    public TransportConfig withAnswersTermLength(final int newAnswersTermLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            newAnswersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys);
    }

    public TransportConfig withCommandsTermLength(final int newCommandsTermLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, newCommandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys);
    }

    public TransportConfig withMtuLength(final int newMtuLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, newMtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys);
    }

    public TransportConfig withLoopbackMtuLength(final int newLoopbackMtuLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, newLoopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys);
    }

    public TransportConfig withSocketBufferLength(final int newSocketBufferLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, newSocketBufferLength,
            receiverWindowLength, keys);
    }

    public TransportConfig withReceiverWindowLength(final int newReceiverWindowLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            newReceiverWindowLength, keys);
    }

    /**
     * Copies this configuration with a file of keys.
     *
     * @param file as {@code synod keys} writes it.
     * @return a configuration whose datagrams are sealed.
     */
    public TransportConfig withKeys(final String file)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, file);
    }
}

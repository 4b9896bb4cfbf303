// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.nio.file.Path;
import java.util.Objects;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import org.agrona.BitUtil;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;
import io.synod.system.OperatingSystem;
import io.synod.transport.driver.EmbeddedDriver;
import io.synod.transport.driver.SealedSockets;

/**
 * The configuration of the transport.
 * <p>
 * An Aeron stream uses three <em>term</em> buffers (fixed-size buffers that are filled in rotation) at its sender and
 * three at its receiver. Their memory is allocated page by page on first write and never released, so terms should be
 * small where there are many streams. Streams from a member to a client are fully allocated when the client connects.
 * The maximum length of a frame, and so of a datagram, is an eighth of a term.
 *
 * @param driverMode           where the media driver runs.
 * @param driverDirectory      the media driver's directory; with {@link DriverMode#EXTERNAL}, the running driver's. If
 *                             empty, a private directory is created at launch: in {@code /dev/shm} if that has 512 MiB
 *                             free, and otherwise among the temporary files. Its name consists of {@code synod}, the
 *                             user name, the process id and a random suffix. It is deleted on close, or by a later
 *                             launch if the process was killed. If a directory is given, a lock file with the same name
 *                             plus {@code .lock} remains next to it.
 * @param peerTermLength       the maximum term length in bytes between members. Most frames take a second stream with 1
 *                             MiB terms. The default of 16 MiB allows frames up to 2 MiB, which fits a batch of
 *                             slightly more than 1 MiB with its headers.
 * @param requestTermLength    the maximum term length in bytes from a client to a member, which limits the command
 *                             length. The default of 16 MiB allows frames up to 2 MiB. Terms are normally 1 MiB, and
 *                             grow only while a client sends frames above 128 KiB.
 * @param answersTermLength    the term length in bytes for responses to a client. The default of 256 KiB allows frames
 *                             up to 32 KiB, and takes 772 KiB on the member.
 * @param commandsTermLength   the term length in bytes for a remote subscription. Half a term can be in flight, which
 *                             for the default of 1 MiB equals the receiver window. The default takes 3 MiB on the
 *                             member.
 * @param mtuLength            the maximum datagram length to other machines. The default of 1408 avoids IP
 *                             fragmentation on Ethernet and common tunnels, where one lost fragment loses the whole
 *                             datagram. Use 8960 if the entire path supports jumbo frames.
 * @param loopbackMtuLength    the maximum length of a datagram within this machine.
 *                             Longer datagrams need fewer system calls. The default is 32 KiB on Linux, and 8 KiB
 *                             elsewhere because some systems send at most 9216 bytes.
 * @param socketBufferLength   the kernel's socket buffer size in bytes. The system may grant less
 *                             ({@code net.core.rmem_max}). Ignored with {@link DriverMode#EXTERNAL}.
 * @param receiverWindowLength how many bytes a sender may be ahead of its receiver. It is capped at half the granted
 *                             socket buffer, so that two senders cannot overrun it. If the round-trip time exceeds 5
 *                             ms, the window is scaled up in proportion, to at most half a term. Ignored with {@link
 *                             DriverMode#EXTERNAL}.
 * @param keys                 the key file that encrypts and authenticates every datagram; empty for none. Not
 *                             supported with {@link DriverMode#EXTERNAL}.
 * @param secret               the cluster's secret, in place of a key file; empty for none. It is never printed.
 */
@Internal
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
    String keys,
    String secret)
{
    /** Length of the longest datagram that Aeron sends. */
    public static final int MAX_MTU_LENGTH = EmbeddedDriver.MAX_DATAGRAM_LENGTH;

    private static final int DEFAULT_LOOPBACK_MTU_LENGTH = OperatingSystem.CURRENT.loopbackDatagramLength();

    /** The smallest allowed MTU, which every network supports. */
    public static final int MIN_MTU_LENGTH = 512;

    /** The system property that names the key file, if the configuration names none. */
    public static final String KEYS_PROPERTY = "synod.keys";

    /** The environment variable with the secret, if the configuration has neither a secret nor a key file. */
    public static final String SECRET_VARIABLE = "SYNOD_SECRET";

    private static final int MAX_BUFFER_LENGTH = 1 << 30;

    public TransportConfig
    {
        if (driverMode == DriverMode.EXTERNAL && driverDirectory.isEmpty())
        {
            throw new ConfigException(
                "transport.driverDirectory is not set, must be the running driver's directory if driverMode=EXTERNAL");
        }
        if (!keys.isEmpty() && !secret.isEmpty())
        {
            throw new ConfigException("keys=" + keys + " and secret are both set: remove one of the two options");
        }
        if (driverMode == DriverMode.EXTERNAL && !(keys.isEmpty() && secret.isEmpty()))
        {
            throw new ConfigException((keys.isEmpty() ? "a secret" : "transport.keys=" + keys) + " is not possible " +
                "with driverMode=EXTERNAL, where another process owns the sockets: remove one of the two options");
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
     * Checks that the media driver, which deletes its own directory, would not also delete the given directory. Call
     * this before opening anything.
     *
     * @param option    the option that names the other directory, for the error message.
     * @param directory the directory that must not be deleted.
     * @throws ConfigException if one directory contains the other.
     */
    public void checkApartFrom(final String option, final Path directory)
    {
        if (driverMode != DriverMode.EXTERNAL && !driverDirectory.isEmpty() &&
            DriverDirectory.overlap(Path.of(driverDirectory), directory))
        {
            throw new ConfigException("transport.driverDirectory=" + driverDirectory + " must not be " + option + "=" +
                directory + ", be inside it or contain it: the media driver deletes its directory at startup and " +
                "shutdown; specify a directory elsewhere");
        }
    }

    /**
     * Returns the default configuration. The media driver runs in the caller's duty cycle, and the key file is taken
     * from the system property {@value #KEYS_PROPERTY}, if it is set. Otherwise the secret is taken from the
     * environment variable {@value #SECRET_VARIABLE}.
     */
    public static TransportConfig defaults()
    {
        final String file = System.getProperty(KEYS_PROPERTY, "");
        return new TransportConfig(
            DriverMode.INVOKER, "", 16 << 20, 16 << 20, 256 << 10, 1 << 20, 1408,
            DEFAULT_LOOPBACK_MTU_LENGTH, 2 << 20, 512 << 10, file,
            file.isEmpty() ? Objects.requireNonNullElse(System.getenv(SECRET_VARIABLE), "") : "");
    }

    /** Whether there is a key file or a secret. */
    public boolean hasCredentials()
    {
        return !keys.isEmpty() || !secret.isEmpty();
    }

    /**
     * Returns the maximum length of a frame in bytes, including its header.
     *
     * @param termLength the stream's term length in bytes.
     */
    public static int maxFrameLength(final int termLength)
    {
        return FrameDescriptor.computeMaxMessageLength(termLength);
    }

    public TransportConfig withDriverMode(final DriverMode newDriverMode)
    {
        return new TransportConfig(newDriverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys, secret);
    }

    public TransportConfig withDriverDirectory(final String newDriverDirectory)
    {
        return new TransportConfig(driverMode, newDriverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys, secret);
    }

    /**
     * Returns a copy for additional clients of a media driver that was launched with this configuration. The copy has
     * no credentials, because that driver does the encryption.
     */
    public TransportConfig withSharedDriver(final String directory)
    {
        return new TransportConfig(DriverMode.EXTERNAL, directory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, plainLength(mtuLength), plainLength(loopbackMtuLength),
            socketBufferLength, receiverWindowLength, "", "");
    }

    /** Returns how much of a datagram is left for Aeron after the encryption overhead, if there are credentials. */
    int plainLength(final int datagramLength)
    {
        return !hasCredentials() ? datagramLength : Math.max(MIN_MTU_LENGTH,
            datagramLength - SealedSockets.RESERVED_LENGTH);
    }

    public TransportConfig withRequestTermLength(final int newRequestTermLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, newRequestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys, secret);
    }

    public TransportConfig withCommandsTermLength(final int newCommandsTermLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, newCommandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys, secret);
    }

    public TransportConfig withLoopbackMtuLength(final int newLoopbackMtuLength)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, newLoopbackMtuLength, socketBufferLength,
            receiverWindowLength, keys, secret);
    }

    /**
     * Returns a copy that encrypts and authenticates all datagrams with a key file, and has no secret.
     *
     * @param file a key file written by {@code synod keys}.
     */
    public TransportConfig withKeys(final String file)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, file, "");
    }

    /**
     * Returns a copy that encrypts and authenticates all datagrams with a secret, and has no key file.
     *
     * @param newSecret at least 32 random characters; the same on all members and clients.
     */
    public TransportConfig withSecret(final String newSecret)
    {
        return new TransportConfig(driverMode, driverDirectory, peerTermLength, requestTermLength,
            answersTermLength, commandsTermLength, mtuLength, loopbackMtuLength, socketBufferLength,
            receiverWindowLength, "", newSecret);
    }

    /** Returns a copy with the key file or the secret of another configuration. */
    public TransportConfig withCredentialsOf(final TransportConfig other)
    {
        return other.secret.isEmpty() ? withKeys(other.keys) : withSecret(other.secret);
    }

    @Override
    public String toString()
    {
        return "TransportConfig[driverMode=" + driverMode + ", driverDirectory=" + driverDirectory +
            ", peerTermLength=" + peerTermLength + ", requestTermLength=" + requestTermLength +
            ", answersTermLength=" + answersTermLength + ", commandsTermLength=" + commandsTermLength +
            ", mtuLength=" + mtuLength + ", loopbackMtuLength=" + loopbackMtuLength +
            ", socketBufferLength=" + socketBufferLength + ", receiverWindowLength=" + receiverWindowLength +
            ", keys=" + keys + ", secret=" + (secret.isEmpty() ? "" : "(hidden)") + "]";
    }
}

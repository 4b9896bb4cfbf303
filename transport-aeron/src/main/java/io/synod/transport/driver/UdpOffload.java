// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;

import org.agrona.LangUtil;
import org.agrona.UnsafeApi;

import io.synod.system.OperatingSystem;

/**
 * Sets Linux's socket options {@code UDP_SEGMENT} and {@code UDP_GRO} (see {@code udp(7)}), with which one system call
 * moves many datagrams. Java has no API for them, so this calls the JDK's internal {@code setsockopt}. That access
 * relies on a JVM flag that Agrona needs anyway, so applications need no further flag.
 */
public final class UdpOffload
{
    /** Set this system property to {@code false} to send and receive one datagram per system call. */
    public static final String PROPERTY = "synod.udpOffload";

    /** The most datagrams that Linux accepts in one call, since version 4.18. */
    static final int MAX_SEGMENTS = 64;

    private static final int SOL_UDP = 17;
    private static final int UDP_SEGMENT = 103;
    private static final int UDP_GRO = 104;
    private static final int TRIAL_LENGTH = 1200;

    private UdpOffload()
    {
    }

    /** Loading this class fails on a JDK whose internals differ. */
    private static final class Calls
    {
        static final MethodHandle DESCRIPTOR;
        static final MethodHandle SET;
        static final MethodHandle GET;

        static
        {
            try
            {
                final Field field = MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP");
                final MethodHandles.Lookup lookup = (MethodHandles.Lookup)UnsafeApi.getReference(
                    UnsafeApi.staticFieldBase(field), UnsafeApi.staticFieldOffset(field));
                final Class<?> net = Class.forName("sun.nio.ch.Net");
                DESCRIPTOR = lookup
                    .findVirtual(
                        Class.forName("sun.nio.ch.SelChImpl"), "getFD", MethodType.methodType(FileDescriptor.class))
                    .asType(MethodType.methodType(FileDescriptor.class, DatagramChannel.class));
                SET = lookup.findStatic(net, "setIntOption0", MethodType.methodType(
                    void.class, FileDescriptor.class, boolean.class, int.class, int.class, int.class, boolean.class));
                GET = lookup.findStatic(net, "getIntOption0", MethodType.methodType(
                    int.class, FileDescriptor.class, boolean.class, int.class, int.class));
            }
            catch (final ReflectiveOperationException ex)
            {
                throw new LinkageError("this JDK has no known way to set a socket option", ex);
            }
        }
    }

    /** Whether offload is wanted, and this JDK and kernel have it. A network device may still reject it. */
    public static boolean isAvailable()
    {
        if (!OperatingSystem.CURRENT.hasUdpOffload() || "false".equalsIgnoreCase(System.getProperty(PROPERTY)))
        {
            return false;
        }
        try (DatagramChannel socket = DatagramChannel.open())
        {
            segment(socket, TRIAL_LENGTH);
            // Sandboxes that imitate Linux may accept an option that they do not have.
            return get(socket, UDP_SEGMENT) == TRIAL_LENGTH;
        }
        catch (final IOException | RuntimeException | LinkageError ex)
        {
            return false;
        }
    }

    /** Makes the kernel split each write into datagrams of this length; 0 turns that off. */
    static void segment(final DatagramChannel socket, final int length) throws IOException
    {
        set(socket, SOL_UDP, UDP_SEGMENT, length);
    }

    /** Lets one read return several datagrams of a sender. Returns false on kernels older than Linux 5.0. */
    static boolean tryCoalesce(final DatagramChannel socket)
    {
        try
        {
            set(socket, SOL_UDP, UDP_GRO, 1);
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    static void set(final DatagramChannel socket, final int level, final int option, final int value) throws IOException
    {
        try
        {
            Calls.SET.invokeExact(descriptor(socket), false, level, option, value, false);
        }
        catch (final Throwable ex)
        {
            LangUtil.rethrowUnchecked(ex);
        }
    }

    private static int get(final DatagramChannel socket, final int option) throws IOException
    {
        try
        {
            return (int)Calls.GET.invokeExact(descriptor(socket), false, SOL_UDP, option);
        }
        catch (final Throwable ex)
        {
            LangUtil.rethrowUnchecked(ex);
            return 0;
        }
    }

    private static FileDescriptor descriptor(final DatagramChannel socket) throws Throwable
    {
        // The number of a closed descriptor may belong to another socket by now.
        if (!socket.isOpen())
        {
            throw new ClosedChannelException();
        }
        return (FileDescriptor)Calls.DESCRIPTOR.invokeExact(socket);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.nio.file.Path;
import java.util.Map;

/**
 * The cluster configuration that all systems in one benchmark comparison must use.
 *
 * @param members   number of members, all on this machine; an odd number.
 * @param firstPort the first of the free ports. Each member has 20 consecutive ports, starting at {@link #port}.
 * @param directory the root of all files. Each member uses the subdirectory {@link #directoryOf}.
 * @param isForced  whether a command is acknowledged once a majority has synced it to disk, rather than only written
 *                  it.
 * @param mtuLength bytes per datagram, for systems that use UDP.
 * @param options   additional options by name, for the systems that support them.
 */
public record ClusterSetup(
    int members,
    int firstPort,
    Path directory,
    boolean isForced,
    int mtuLength,
    FailOver failOver,
    Map<String, String> options)
{
    /** Ports for each member. */
    public static final int PORTS = 20;

    /** How quickly a dead leader is detected. */
    public enum FailOver
    {
        /** The system's default timeouts. */
        DEFAULT,
        /** The shortest timeouts that the system supports. */
        FAST,
        /**
         * The same timeouts for every system, namely Synod's defaults: a heartbeat every 60 ms, and an election after
         * 300 ms of silence.
         */
        EQUAL
    }

    /**
     * The first of a member's ports, on the loopback address. Member ids count from 0. An id equal to {@code members}
     * selects the client's ports.
     */
    public int port(final int memberId)
    {
        return firstPort + memberId * PORTS;
    }

    /** Returns {@code host:port} for a member, where the port is its first port plus {@code portOffset}. */
    public String address(final int memberId, final int portOffset)
    {
        return "127.0.0.1:" + (port(memberId) + portOffset);
    }

    /** The directory in which a member may write. It does not necessarily exist yet. */
    public Path directoryOf(final int memberId)
    {
        return directory.resolve(Integer.toString(memberId));
    }
}

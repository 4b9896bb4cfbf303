// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.nio.file.Path;
import java.util.Map;

/**
 * What all contenders are asked to be: the same for all of one comparison.
 *
 * @param members   of the cluster, all on this machine; an odd number.
 * @param firstPort of the ports that are free for it: each member has 20, from {@link #port} on.
 * @param directory for all that it writes; each member takes {@link #directoryOf}.
 * @param isForced  whether a command is acknowledged when a majority has forced it to disk, or when a majority has
 *                  written it.
 * @param mtuLength bytes of a datagram, for those that send datagrams.
 * @param options   further ones, by name, for the contender that knows them.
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

    /** How soon a dead leader is found. */
    public enum FailOver
    {
        /** As it comes. */
        DEFAULT,
        /** As soon as the system can be asked to. */
        FAST,
        /** Synod's defaults for every system: a heartbeat every 60 ms, and an election after 300 ms of silence. */
        EQUAL
    }

    /** The first of a member's ports, on the loopback address. Ids count from 0; {@code members} is the client. */
    public int port(final int memberId)
    {
        return firstPort + memberId * PORTS;
    }

    /** Where a member may write. The directory may not exist yet. */
    public Path directoryOf(final int memberId)
    {
        return directory.resolve(Integer.toString(memberId));
    }
}

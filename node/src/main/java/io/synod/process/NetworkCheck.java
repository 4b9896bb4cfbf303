// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import io.synod.member.config.MemberConfig;
import io.synod.protocol.ConfigException;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.OwnHost;

/**
 * Refuses to serve other machines without credentials, or from storage that does not last. A member on loopback is for
 * development, and may do both. A member binds its addresses only at startup, so one check suffices.
 *
 * @param isOpen         the option {@code open}.
 * @param allowsVolatile the option {@code volatileStorage}.
 * @param publicHttp     the option {@code http} if other machines can reach that address; otherwise empty.
 */
public record NetworkCheck(boolean isOpen, boolean allowsVolatile, String publicHttp, MountTable mounts)
{
    /** The data directory itself, and those in it that may be separate volumes. */
    public static final List<String> VOLUMES = List.of("", "journal", "logs");

    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs", "devtmpfs", "rootfs");
    private static final Set<String> OF_CONTAINER = Set.of("overlay", "aufs");

    /** Returns whether other machines may reach the member's UDP port. */
    boolean check(final MemberConfig config)
    {
        final ListenAddress own = config.listen();
        final boolean isReached = OwnHost.isBeyondLoopback(own, config.members());
        if ((isReached || !publicHttp.isEmpty()) && !config.transport().hasCredentials() && !isOpen)
        {
            throw new ConfigException((isReached ? own.option() : "http=" + publicHttp) + " serves the network, but " +
                "this member has no credentials: give all members and clients the same SYNOD_SECRET of at least 32 " +
                "random characters, or a key file from 'synod keys new'. To let in anyone who can reach it, or to " +
                "upgrade a cluster that runs without credentials, set open=true (--open)");
        }
        if (isReached && !allowsVolatile)
        {
            VOLUMES.forEach(name -> checkLasts(config.directory().resolve(name)));
        }
        return isReached;
    }

    private void checkLasts(final Path directory)
    {
        final String type;
        try
        {
            type = mounts.mountOf(directory).map(MountTable.Mount::type).orElse("");
        }
        catch (final IOException ex)
        {
            throw new ConfigException("dataDirectory: cannot find the volume of " + directory + ": " + ex);
        }
        if (IN_MEMORY.contains(type) || OF_CONTAINER.contains(type))
        {
            throw new ConfigException("dataDirectory: " + directory + " is on " + type + ", which loses all data " +
                (IN_MEMORY.contains(type) ? "at a reboot" : "with its container") + ": use a volume on a disk, or " +
                "set volatileStorage=true");
        }
    }
}

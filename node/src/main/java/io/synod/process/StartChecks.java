// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import io.synod.journal.DiskStorage;
import io.synod.journal.SystemErrors;
import io.synod.member.config.MemberConfig;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.system.PortableFiles;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.ListenAddress;

/** Detects configuration mistakes at startup, with better messages than the journal or the media driver would give. */
final class StartChecks
{
    private StartChecks()
    {
    }

    static void makeDirectory(final Path directory)
    {
        try
        {
            DiskStorage.makeDirectory(directory);
        }
        catch (final IOException ex)
        {
            throw notMade(directory, ex);
        }
    }

    static ConfigException notMade(final Path directory, final IOException problem)
    {
        return new ConfigException("dataDirectory=" + directory + " cannot be created: " +
            (problem instanceof AccessDeniedException ? "user " + System.getProperty("user.name") +
                " may not write to its parent; create it for this user, or choose another directory" : problem));
    }

    /** Rejects a directory that belongs to another user, as access errors would later look like a disk failure. */
    static void checkRights(final Path dataDirectory)
    {
        if (!Files.exists(dataDirectory))
        {
            return;
        }
        refuseUnlessUsable(dataDirectory, dataDirectory);
        // Check only the journal. The directory may also contain lost+found, which belongs to the root user.
        final Path journal = dataDirectory.resolve("journal");
        if (!Files.isDirectory(journal))
        {
            return;
        }
        refuseUnlessUsable(dataDirectory, journal);
        try (Stream<Path> files = Files.list(journal))
        {
            files.filter(file -> !PortableFiles.isDeleted(file))
                .forEach(file -> refuseUnlessUsable(dataDirectory, file));
        }
        catch (final IOException | UncheckedIOException ex)
        {
            throw new ConfigException("dataDirectory=" + dataDirectory + " cannot be listed: " + ex.getMessage());
        }
    }

    private static void refuseUnlessUsable(final Path dataDirectory, final Path path)
    {
        final boolean isEntered = !Files.isDirectory(path) || Files.isExecutable(path);
        if (Files.isReadable(path) && Files.isWritable(path) && isEntered)
        {
            return;
        }
        throw new ConfigException("dataDirectory=" + dataDirectory + " cannot be used: user " +
            System.getProperty("user.name") + " may not read and write " + path + owner(path) +
            ": start the member as its previous user, or give this user the directory with 'chown -R'");
    }

    private static String owner(final Path path)
    {
        try
        {
            return ", which belongs to " + Files.getOwner(path);
        }
        catch (final IOException | UnsupportedOperationException ex)
        {
            return "";
        }
    }

    /** Checks that the member's port is free. Skipped with an external media driver, which has bound it already. */
    static void checkAddress(final MemberConfig config)
    {
        if (config.transport().driverMode() == DriverMode.EXTERNAL)
        {
            return;
        }
        final ListenAddress own = config.listen();
        final String option = own.option();
        final InetSocketAddress address = new InetSocketAddress(own.host(), own.port());
        if (address.isUnresolved())
        {
            throw new ConfigException(Prospect.LATER, option + " has host '" + own.host() +
                "', a name that this machine cannot resolve");
        }
        try (DatagramSocket socket = new DatagramSocket(null))
        {
            socket.setReuseAddress(false);
            socket.bind(address);
        }
        catch (final SocketException ex)
        {
            final boolean isInUse = SystemErrors.isAddressInUse(ex);
            throw new ConfigException(Prospect.LATER, isInUse ?
                "address already in use: " + option + ": another process has UDP port " + own.port() +
                    "; stop it, or choose another port" + (own.isApart() ? "" : ", on all members") :
                option + " cannot be bound, " + ex.getMessage() + ": it must be an address of this machine" +
                    (own.isApart() ? "" : "; in a container or behind NAT, set listen=0.0.0.0"));
        }
    }
}

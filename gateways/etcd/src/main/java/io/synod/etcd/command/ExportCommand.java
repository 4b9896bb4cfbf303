// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.command;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.etcd.snapshot.EtcdSnapshot;
import io.synod.etcd.snapshot.EtcdUsers;
import io.synod.protocol.ConfigException;
import io.synod.support.PrivateFiles;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.ToolCommand;

/** Exports the store as an etcd snapshot, through a gateway. */
@Command(
    name = "export",
    description = {
        "Exports keys, leases, history, users and roles through a running gateway, into a file that etcd can restore.",
        "Clients can continue to write: the file has the keys as of one revision."
    },
    footer = {
        "",
        Login.HELP,
        "",
        "Example:",
        "  synod etcd export synod.snapshot --endpoint 127.0.0.1:2379",
        "  ETCDCTL_API=3 etcdctl snapshot restore synod.snapshot --data-dir NEW",
        "",
        "Exit codes: 0 the file is written; 1 it cannot be written, or the gateway refuses; 2 wrong usage; 3 no " +
            "gateway answers."
    })
final class ExportCommand extends ToolCommand implements Callable<Integer>
{
    @Parameters(paramLabel = "FILE", description = "The file to write, for its owner only. It replaces any other.")
    private Path file;

    @Option(
        names = "--endpoint",
        paramLabel = "HOST:PORT",
        description = "A gateway without TLS. Default: 127.0.0.1:2379.")
    private String endpoint = "127.0.0.1:2379";

    @Override
    public Integer call()
    {
        if (Files.isDirectory(file))
        {
            throw new ConfigException(file + " is a directory: name a file in it, as in " +
                file.resolve("synod.snapshot"));
        }
        final Path directory = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(directory))
        {
            throw new ConfigException(file + " cannot be written: there is no directory " + directory);
        }
        final Path part = file.resolveSibling(file.getFileName() + ".part");
        final ManagedChannel channel = Endpoints.connect(endpoint);
        try
        {
            save(Login.signIn(channel), part);
            EtcdSnapshot.checkHash(part);
            final List<String> lockedOut = EtcdUsers.read(part).withoutBcrypt();
            Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
            out().println("synod etcd export: " + Files.size(file) + " bytes in " + file);
            out().flush();
            return lockedOut.isEmpty() ? Exit.OK : printError("warning: etcd cannot verify the passwords of " +
                lockedOut + ", which are not stored as bcrypt hashes. Set them again, with at most 72 bytes, " +
                "using 'etcdctl user passwd', then repeat the export", Exit.OK);
        }
        catch (final IOException ex)
        {
            delete(part);
            return printError("the snapshot cannot be written: " + Mistakes.reasonOf(ex));
        }
        catch (final StatusRuntimeException ex)
        {
            delete(part);
            return Endpoints.complain(this, endpoint, ex);
        }
        finally
        {
            channel.shutdownNow();
        }
    }

    private static void save(final Channel channel, final Path part) throws IOException
    {
        // Probe the gateway with a deadline first, because the snapshot call has none.
        MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(Endpoints.CALL_SECONDS, TimeUnit.SECONDS)
            .status(StatusRequest.getDefaultInstance());
        try (FileChannel written = FileChannel.open(PrivateFiles.recreateFile(part), StandardOpenOption.WRITE);
            OutputStream out = Channels.newOutputStream(written))
        {
            final Iterator<SnapshotResponse> pieces =
                MaintenanceGrpc.newBlockingStub(channel).snapshot(SnapshotRequest.getDefaultInstance());
            while (pieces.hasNext())
            {
                pieces.next().getBlob().writeTo(out);
            }
            // Otherwise a power failure could leave neither this export nor the one that it replaces.
            written.force(true);
        }
    }

    private static void delete(final Path part)
    {
        try
        {
            Files.deleteIfExists(part);
        }
        catch (final IOException ex)
        {
            System.err.println("synod etcd export: " + part + " could not be removed: " + ex.getMessage());
        }
    }
}

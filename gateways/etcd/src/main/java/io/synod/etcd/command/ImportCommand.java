// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KVGrpc.KVBlockingStub;
import io.etcd.jetcd.api.KVGrpc.KVFutureStub;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.etcd.snapshot.EtcdSnapshot;
import io.synod.etcd.snapshot.EtcdUsers;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.ToolCommand;

/** Imports an etcd snapshot through a gateway. */
@Command(
    name = "import",
    description = {
        "Imports the keys, leases, users and roles of an etcd snapshot through a running gateway.",
        "Keys keep their values, leases and creation order. They get new revisions, and their history is not " +
            "imported. Users keep their passwords. If authentication is enabled in the snapshot, it is enabled " +
            "before the first key is written."
    },
    footer = {
        "",
        Login.HELP,
        "",
        "Example:",
        "  ETCDCTL_API=3 etcdctl --endpoints OLD:2379 snapshot save etcd.snapshot",
        "  synod etcd import etcd.snapshot --endpoint 127.0.0.1:2379",
        "",
        "Exit codes: 0 imported; 1 the snapshot cannot be read, or the gateway refuses; 2 wrong usage, or the " +
            "cluster already has keys or users; 3 no gateway answers."
    })
final class ImportCommand extends ToolCommand implements Callable<Integer>
{
    private static final int MAX_IN_FLIGHT = 200;
    private static final ByteString FIRST = ByteString.copyFrom(new byte[1]);

    @Parameters(paramLabel = "SNAPSHOT", description = "A file written by 'etcdctl snapshot save'.")
    private Path snapshot;

    @Option(
        names = "--endpoint",
        paramLabel = "HOST:PORT",
        description = "A gateway without TLS, whose store is empty. Default: 127.0.0.1:2379.")
    private String endpoint = "127.0.0.1:2379";

    @Option(
        names = "--without-users",
        description = "Import only keys and leases. Unless the cluster has authentication enabled, every client can " +
            "then read and write all keys.")
    private boolean isWithoutUsers;

    private boolean hasCopied;

    @Override
    public Integer call()
    {
        final ManagedChannel channel = Endpoints.connect(endpoint);
        try
        {
            final EtcdSnapshot found = EtcdSnapshot.read(snapshot);
            final EtcdUsers users = isWithoutUsers ? EtcdUsers.NONE : EtcdUsers.read(snapshot);
            final Channel signedIn = Login.signIn(channel);
            checkIsEmpty(signedIn);
            new UserImport(signedIn, endpoint).copyBefore(users, to -> copy(found, to));
            out().println("synod etcd import: " + found.keys().size() + " keys and " +
                found.leases().size() + " leases, as they were at revision " + found.revision());
            if (!users.isEmpty())
            {
                out().println("synod etcd import: " + users.users().size() + " users and " + users.roles().size() +
                    " roles; authentication is " + (users.isEnabled() ? "enabled" : "disabled"));
            }
            out().flush();
            return Exit.OK;
        }
        catch (final IOException ex)
        {
            return printError("the snapshot cannot be read: " + Mistakes.reasonOf(ex));
        }
        catch (final StatusRuntimeException ex)
        {
            final int exitCode = Endpoints.complain(this, endpoint, ex);
            return hasCopied ? printError("the import is incomplete, and the store may have any of the snapshot's " +
                "keys: import again into a new cluster", exitCode) : exitCode;
        }
        finally
        {
            channel.shutdownNow();
        }
    }

    private static void grant(final long id, final long ttl, final Channel channel)
    {
        try
        {
            LeaseGrpc.newBlockingStub(channel).withDeadlineAfter(Endpoints.CALL_SECONDS, TimeUnit.SECONDS)
                .leaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build());
        }
        catch (final StatusRuntimeException ex)
        {
            // An interrupted import may already have granted this lease.
            if (ex.getStatus().getCode() != Status.Code.FAILED_PRECONDITION)
            {
                throw ex;
            }
        }
    }

    private void checkIsEmpty(final Channel channel)
    {
        final KVBlockingStub keys = KVGrpc.newBlockingStub(channel);
        final long present = keys.withDeadlineAfter(Endpoints.CALL_SECONDS, TimeUnit.SECONDS)
            .range(RangeRequest.newBuilder().setKey(FIRST).setRangeEnd(FIRST).setCountOnly(true).build()).getCount();
        if (present > 0)
        {
            throw new ConfigException("the store at " + endpoint + " has " + present + " keys, which would be mixed " +
                "with the snapshot's keys: import into an empty store");
        }
    }

    private void copy(final EtcdSnapshot found, final Channel channel)
    {
        hasCopied = true;
        found.leases().forEach((id, ttl) -> grant(id, ttl, channel));
        final KVFutureStub puts = KVGrpc.newFutureStub(channel);
        final Deque<Future<PutResponse>> inFlight = new ArrayDeque<>();
        for (final KeyValue key : found.keys())
        {
            if (inFlight.size() == MAX_IN_FLIGHT)
            {
                await(inFlight.remove());
            }
            // Put each key separately, so that each gets a distinct create revision, by which lock waiters are ordered.
            inFlight.add(puts.put(PutRequest.newBuilder().setKey(key.getKey()).setValue(key.getValue())
                .setLease(key.getLease()).build()));
        }
        inFlight.forEach(ImportCommand::await);
    }

    private static void await(final Future<PutResponse> put)
    {
        try
        {
            put.get(Endpoints.CALL_SECONDS, TimeUnit.SECONDS);
        }
        catch (final ExecutionException ex)
        {
            throw Status.fromThrowable(ex).asRuntimeException();
        }
        catch (final InterruptedException | TimeoutException ex)
        {
            throw Status.UNAVAILABLE.withDescription("it does not answer").withCause(ex).asRuntimeException();
        }
    }
}

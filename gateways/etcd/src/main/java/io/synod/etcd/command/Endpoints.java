// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.command;

import java.util.concurrent.TimeUnit;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;

import io.synod.etcd.http.ErrorTexts;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.ToolCommand;

/** Connects commands to the gateway given by {@code --endpoint}, and reports failed calls. */
final class Endpoints
{
    /** How long a gateway may take to answer a call that does not stream. */
    static final int CALL_SECONDS = 30;

    private static final String PLAIN = "http://";
    private static final int KEEP_ALIVE_SECONDS = 10;

    private Endpoints()
    {
    }

    /** Like etcdctl, accepts an address with or without {@code http://}. */
    static ManagedChannel connect(final String endpoint)
    {
        if (endpoint.startsWith("https://"))
        {
            throw new ConfigException("--endpoint=" + endpoint + " uses TLS, which this command does not support: " +
                "start another gateway without TLS, as in synod etcd --members M --listen 127.0.0.1:12379");
        }
        return NettyChannelBuilder.forTarget(endpoint.startsWith(PLAIN) ? endpoint.substring(PLAIN.length()) : endpoint)
            .usePlaintext().keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS).build();
    }

    /** Prints why a call failed, and returns the exit code. */
    static int complain(final ToolCommand command, final String endpoint, final StatusRuntimeException ex)
    {
        if (ErrorTexts.lacksUser(ex))
        {
            return command.printError("authentication is enabled at " + endpoint + ": set the environment variable " +
                Login.VARIABLE + " to NAME:PASSWORD");
        }
        // getCause() is null if a gateway sent the error, and is set after a transport failure.
        final Throwable cause = ex.getStatus().getCause();
        final boolean hasAnswered = ex.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED &&
            (ex.getStatus().getCode() != Status.Code.UNAVAILABLE || cause == null);
        return command.printError(hasAnswered ? "the gateway at " + endpoint + " has refused: " + ex.getMessage() :
            "no gateway answers at " + endpoint + " (" +
                (cause == null || cause.getMessage() == null ? ex.getMessage() : cause.getMessage()) +
                "): start one there with 'synod etcd', or name another with --endpoint",
            hasAnswered ? Exit.FINDING : Exit.UNREACHABLE);
    }
}

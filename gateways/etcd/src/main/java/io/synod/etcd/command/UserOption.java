// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.command;

import java.util.concurrent.TimeUnit;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import picocli.CommandLine.Option;

import io.synod.protocol.ConfigException;

/** The option {@code --user} of commands that call a gateway. */
final class UserOption
{
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    @Option(
        names = "--user",
        paramLabel = "NAME:PASSWORD",
        defaultValue = "${env:SYNOD_ETCD_USER}",
        description = "A user with the root role, if authentication is enabled at the gateway. To keep the password " +
            "out of the process list, set the environment variable SYNOD_ETCD_USER instead.")
    private String user;

    /** Returns a channel that authenticates as this user, or the given channel if the option is not set. */
    Channel signIn(final Channel channel)
    {
        if (user == null || user.isEmpty())
        {
            return channel;
        }
        final int colon = user.indexOf(':');
        if (colon < 0)
        {
            throw new ConfigException("--user has no password: write it as NAME:PASSWORD");
        }
        return signIn(channel, user.substring(0, colon), user.substring(colon + 1));
    }

    static Channel signIn(final Channel channel, final String name, final String password)
    {
        final Metadata headers = new Metadata();
        headers.put(TOKEN, AuthGrpc.newBlockingStub(channel).withDeadlineAfter(Endpoints.CALL_SECONDS, TimeUnit.SECONDS)
            .authenticate(AuthenticateRequest.newBuilder().setName(name).setPassword(password).build()).getToken());
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}

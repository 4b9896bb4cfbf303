// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.command;

import java.util.concurrent.TimeUnit;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

import io.synod.protocol.ConfigException;

/** Signs commands in at a gateway. The password is never an argument, which other local users could see. */
final class Login
{
    static final String VARIABLE = "SYNOD_ETCD_USER";
    static final String HELP = "If authentication is enabled at the gateway, set the environment variable " + VARIABLE +
        " to NAME:PASSWORD of a user with the root role.";

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private Login()
    {
    }

    /** Returns a channel that authenticates as the variable's user, or the given channel if there is none. */
    static Channel signIn(final Channel channel)
    {
        final String user = System.getenv(VARIABLE);
        if (user == null || user.isEmpty())
        {
            return channel;
        }
        final int colon = user.indexOf(':');
        if (colon < 0)
        {
            throw new ConfigException(VARIABLE + " has no password: write it as NAME:PASSWORD");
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

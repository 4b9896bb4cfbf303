// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.synod.OrderedLog;
import io.synod.connections.Exposure;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.support.BackgroundLog;

/**
 * Makes sure at startup that etcd authentication is enabled, if the gateway needs it. That state is replicated, so only
 * a leader can report it. A gateway that finds no leader in time starts anyway, and {@link Access} serves nobody unless
 * authentication is enabled.
 */
final class LoginSetup
{
    private static final long LEADER_SECONDS = 10;
    private static final long RETRY_MS = 500;

    private final String rootPassword;
    /** Why clients must log in; empty if they need not. */
    private final Optional<String> reason;
    private final CompletableFuture<Boolean> isEnabled = new CompletableFuture<>();

    LoginSetup(final GatewayConfig config, final OrderedLog log)
    {
        rootPassword = config.rootPassword;
        final Exposure exposure = new Exposure(SynodNode.gatewayTools().mayHaveCredentials(log),
            log instanceof SynodNode node && node.localMember().isOpen(), config.isOpen);
        final boolean needsCertificates = config.tls != null && config.tls.authorities() != null;
        reason = needsCertificates ? Optional.empty() : exposure.reasonToAuthenticate(config.address);
    }

    boolean needsLogin()
    {
        return reason.isPresent();
    }

    /**
     * Enables authentication if the gateway has a password for root.
     *
     * @throws ConfigException if clients must log in, but authentication is disabled.
     */
    void run(final Access access, final Passwords passwords, final ScheduledExecutorService timer)
    {
        if (rootPassword == null && !needsLogin())
        {
            return;
        }
        attempt(access, passwords, timer);
        if (!isEnabled.copy().completeOnTimeout(true, LEADER_SECONDS, TimeUnit.SECONDS).join())
        {
            throw new ConfigException(refusal());
        }
        final Future<?> unused = isEnabled.thenAccept(found ->
        {
            if (!found)
            {
                BackgroundLog.warn(refusal() + ". Until then, it serves no client");
            }
        });
    }

    /** Repeats until the cluster answers, or the timer is shut down. */
    private void attempt(final Access access, final Passwords passwords, final ScheduledExecutorService timer)
    {
        final CompletableFuture<Users> users =
            rootPassword == null ? access.users() : access.enableWithRoot(() -> passwords.hash(rootPassword));
        final Future<?> unused = users.handle((found, ex) -> ex == null ? isEnabled.complete(found.isEnabled) :
            timer.schedule(() -> attempt(access, passwords, timer), RETRY_MS, TimeUnit.MILLISECONDS));
    }

    private String refusal()
    {
        return "the etcd gateway must authenticate its clients, because " + reason.orElseThrow() + ", but etcd " +
            "authentication is disabled. To enable it, set etcd.rootPassword or SYNOD_ETCD_ROOT_PASSWORD. Or require " +
            "client certificates with gateway.trustedCaFile, or give everyone all keys with etcd.open=true";
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.security;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import javax.security.sasl.SaslException;

import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Request;
import io.synod.kafka.protocol.Session;
import io.synod.spi.ClientRights;
import io.synod.spi.ClusterKeys;
import io.synod.spi.ClusterKeys.Login;
import io.synod.support.BackgroundLog;
import io.synod.support.Daemon;

/**
 * Decides what each connection may do, serves SaslHandshake and SaslAuthenticate, and closes the connections whose
 * credentials are no longer valid.
 */
public final class Authenticator implements AutoCloseable
{
    private static final String SHA_256 = ScramMechanism.SCRAM_SHA_256.mechanismName();
    private static final String SHA_512 = ScramMechanism.SCRAM_SHA_512.mechanismName();
    private static final long STACK_BYTES = 8 << 20;
    private static final long CHECK_MS = 250;
    private static final long LOGIN_NS = TimeUnit.SECONDS.toNanos(20);
    /** A rejected client keeps its connection this long, so that it can read the error. */
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(1);

    /** The authentication state of one connection. A connection's requests do not overlap. */
    private static final class Client
    {
        volatile Mechanism mechanism;
        volatile boolean hasBegun;
        /** The time at which the connection is closed, unless the client has been admitted by then. */
        volatile long deadlineNs = System.nanoTime() + LOGIN_NS;
        /** Null until the client has authenticated. */
        volatile Login login;
        /** The version of the key file that the connection was last checked against. */
        ClusterKeys checked;
    }

    private final Supplier<Optional<ClusterKeys>> keys;
    private final Access anonymous;
    private final boolean isOpen;
    private final List<String> mechanisms;
    private final Map<Session, Client> clients = new ConcurrentHashMap<>();
    /**
     * Runs the SASL exchanges. SCRAM takes milliseconds of CPU per attempt, and must not delay other requests or the
     * check for revoked credentials.
     */
    private final ExecutorService hashing = Executors.newSingleThreadExecutor(task ->
    {
        final Thread thread = new Thread(null, task, "synod-kafka-sasl", STACK_BYTES);
        thread.setDaemon(true);
        return thread;
    });
    private final ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(new Daemon("synod-kafka-logins"));

    /**
     * Creates an authenticator. No thread is started until {@link #addTo} is called.
     *
     * @param keys        returns the member's current keys, without blocking.
     * @param anonymous   the grants of clients that do not authenticate; null for the default.
     * @param isOpen      whether that default is everything, even with keys.
     * @param isEncrypted whether the connections use TLS. Only then is PLAIN offered, which sends the password.
     */
    public Authenticator(
        final Supplier<Optional<ClusterKeys>> keys, final ClientRights anonymous, final boolean isOpen,
        final boolean isEncrypted)
    {
        this.isOpen = isOpen;
        mechanisms = isEncrypted ? List.of(SHA_256, SHA_512, Plain.NAME) : List.of(SHA_256, SHA_512);
        this.keys = keys;
        this.anonymous = anonymous == null ? null : new GrantedAccess(anonymous);
    }

    /** Registers the SASL handlers. If the member has a key file, also starts the periodic check of connections. */
    public void addTo(final Apis apis)
    {
        if (keys.get().isPresent())
        {
            final Future<?> unused = timer.scheduleWithFixedDelay(this::check, 0, CHECK_MS, TimeUnit.MILLISECONDS);
        }
        apis.add(ApiKeys.SASL_HANDSHAKE, 0, 1, SaslHandshakeRequestData.class,
            request -> CompletableFuture.completedFuture(handshake(request)));
        apis.add(ApiKeys.SASL_AUTHENTICATE, 0, 2, SaslAuthenticateRequestData.class,
            request -> CompletableFuture.supplyAsync(() -> authenticate(request), hashing));
    }

    /** Gives a new connection the rights that need no authentication, if there are any. */
    public void onConnect(final Session session)
    {
        final Optional<ClusterKeys> current = keys.get();
        session.access(accessWithoutLogin(current.orElse(null)));
        if (current.isPresent())
        {
            clients.put(session, new Client());
            final Future<?> unused = session.closed().thenRun(() -> clients.remove(session));
        }
    }

    private Access accessWithoutLogin(final ClusterKeys current)
    {
        if (anonymous != null)
        {
            return anonymous;
        }
        return isOpen || current == null || current.isOpen() ? Access.ALL : Access.NONE;
    }

    private SaslHandshakeResponseData handshake(final Request<SaslHandshakeRequestData> request)
    {
        final Client client = clients.get(request.session());
        final SaslHandshakeResponseData response = new SaslHandshakeResponseData();
        if (client == null || client.hasBegun)
        {
            // Respond as Kafka does on a listener without SASL, or to a second handshake.
            return response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code());
        }
        client.hasBegun = true;
        client.deadlineNs = System.nanoTime() + LOGIN_NS;
        // A client that fails to authenticate must not continue anonymously.
        request.session().access(Access.NONE);
        final String name = request.data().mechanism();
        if (!mechanisms.contains(name))
        {
            client.deadlineNs = System.nanoTime() + LINGER_NS;
            return response.setMechanisms(mechanisms).setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code());
        }
        client.mechanism = Plain.NAME.equals(name) ?
            new Plain(this::find) : new Scram(ScramMechanism.forMechanismName(name), this::find);
        request.session().sendsBareTokens(request.version() == 0);
        return response.setMechanisms(mechanisms);
    }

    private Optional<Login> find(final String user)
    {
        return keys.get().flatMap(current -> current.login(user));
    }

    private SaslAuthenticateResponseData authenticate(final Request<SaslAuthenticateRequestData> request)
    {
        final Session session = request.session();
        final Client client = clients.get(session);
        final Mechanism mechanism = client == null ? null : client.mechanism;
        if (mechanism == null)
        {
            throw Errors.ILLEGAL_SASL_STATE.exception("no SASL exchange is in progress on this connection");
        }
        try
        {
            if (request.data().authBytes().length > maxTokenLength())
            {
                throw new SaslException("the token is too long");
            }
            final byte[] reply = mechanism.respond(request.data().authBytes());
            mechanism.authenticated().ifPresent(login -> admit(session, client, login));
            return new SaslAuthenticateResponseData().setErrorMessage(null).setAuthBytes(reply);
        }
        catch (final SaslException | RuntimeException ex)
        {
            client.mechanism = null;
            // Do not log the exception. Its message may quote the token, which can contain the password.
            BackgroundLog.warn(
                "audit: the Kafka gateway rejected the user name or password from " + session.remote());
            client.deadlineNs = System.nanoTime() + LINGER_NS;
            throw Errors.SASL_AUTHENTICATION_FAILED.exception("the user name or password is wrong, or the " +
                "credentials were revoked: 'synod keys sasl FILE' prints those of a key file");
        }
    }

    /** The maximum length of a SASL token. Kafka's SCRAM parser needs stack space for each character. */
    private int maxTokenLength()
    {
        return 2 * keys.get().orElseThrow().maxUserLength() + 512;
    }

    /**
     * Gives an authenticated client its rights. The next periodic check validates the login again, because the key file
     * may have changed during the exchange.
     */
    private static void admit(final Session session, final Client client, final Login login)
    {
        synchronized (client)
        {
            client.mechanism = null;
            client.login = login;
            client.checked = null;
            session.sendsBareTokens(false);
            session.clientName(login.clientName());
            session.access(new GrantedAccess(login.rights()));
        }
    }

    private void check()
    {
        clients.forEach((session, client) ->
        {
            final String problem = problemOf(session, client);
            if (problem != null)
            {
                clients.remove(session);
                session.abort(problem);
            }
        });
    }

    private String problemOf(final Session session, final Client client)
    {
        synchronized (client)
        {
            if (!session.isAdmitted())
            {
                return System.nanoTime() - client.deadlineNs < 0 ? null : "it has not authenticated";
            }
            // Read the keys only now, so that they are no older than those that have admitted the client.
            final ClusterKeys current = keys.get().orElseThrow();
            final boolean isChecked = current.equals(client.checked);
            client.checked = current;
            if (client.login == null)
            {
                return Access.NONE.equals(accessWithoutLogin(current)) ? "the key file is no longer open" : null;
            }
            return isChecked || current.login(client.login.user()).isPresent() ? null :
                "the credentials of '" + client.login.clientName() + "' are no longer valid";
        }
    }

    @Override
    public void close()
    {
        timer.shutdownNow();
        hashing.shutdownNow();
    }
}

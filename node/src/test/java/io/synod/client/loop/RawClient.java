// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.node.ClientConfig;
import io.synod.transport.client.AdminReplyInbox;
import io.synod.transport.client.CommandsInbox;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.ReplyInbox;
import io.synod.transport.client.RequestEncoder;
import io.synod.transport.client.RequestOutbox;

/** A client with real credentials and sockets that sends any request, without the library's check of its rights. */
public final class RawClient implements AutoCloseable
{
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);

    private final ClientConfig config;
    private final ClientLoop loop;
    private final List<Line> lines = new ArrayList<>();
    private long nonce;

    public RawClient(final ClientConfig config)
    {
        this.config = config;
        loop = config.newDedicatedLoop();
    }

    /** Opens a connection to one member, and waits until that member serves it. */
    public Line connect(final int memberId)
    {
        final Line line = new Line(memberId);
        lines.add(line);
        line.connect();
        return line;
    }

    /** Receives for all connections until a condition holds. */
    public void await(final String what, final BooleanSupplier condition)
    {
        final IdleStrategy idle = new BackoffIdleStrategy();
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - startNs > DEADLINE_NS)
            {
                throw new AssertionError("not within the deadline: " + what);
            }
            idle.idle(poll());
        }
    }

    /** Receives what has come for all connections. */
    public int poll()
    {
        return loop.doWork();
    }

    @Override
    public void close()
    {
        try
        {
            lines.forEach(line -> line.send(RequestOutbox::sendDisconnect));
            poll();
        }
        finally
        {
            lines.forEach(line -> line.connection.close());
            loop.close();
        }
    }

    /** One connection, and all that the member has sent on it. */
    public final class Line
    {
        private final int memberId;
        private final RawTask connection;
        /** Each begins with the name of the inbox's method, followed by the arguments after the member's id. */
        private final List<List<Object>> received = new ArrayList<>();

        private Line(final int memberId)
        {
            this.memberId = memberId;
            final InvocationHandler recorder = (proxy, method, arguments) ->
            {
                if (method.getName().equals("admin"))
                {
                    return proxy;
                }
                final List<Object> call = new ArrayList<>(Arrays.asList(arguments));
                call.set(0, method.getName());
                received.add(call);
                return method.getReturnType() == boolean.class ? true : null;
            };
            final Object inbox = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[]{ReplyInbox.class, AdminReplyInbox.class, CommandsInbox.class}, recorder);
            connection = new RawTask(loop, null, opened ->
            {
                opened.openCommands(ClientConnection.Stream.DEDICATED);
                opened.receiveWith((ReplyInbox)inbox, (CommandsInbox)inbox);
            });
        }

        public RawClient client()
        {
            return RawClient.this;
        }

        /** Sends a Connect, and waits for its reply. */
        public void connect()
        {
            final int before = all("onMemberState").size();
            await("the request is sent", () -> connection.links().sendConnect(memberId));
            await("connected", () -> all("onMemberState").size() > before);
        }

        public void send(final Predicate<RequestOutbox> request)
        {
            sendOn(this, request);
        }

        /** Sends a request with this client's credentials and the id of any connection. */
        public void sendOn(final Line line, final Predicate<RequestOutbox> request)
        {
            final RequestOutbox outbox = new RequestEncoder(
                config.clientIdentity(), memberId, line.connection.connectionId(), loop.channels.link(memberId));
            await("the request is sent", () -> request.test(outbox));
        }

        /** Asks for another connection, whose replies are to go to the stream of this client or of any other. */
        public void connectToStreamOf(final RawClient owner)
        {
            final RequestOutbox outbox = new RequestEncoder(
                config.clientIdentity(), memberId, ~connection.connectionId(), loop.channels.link(memberId));
            final int streamId = owner.loop.channels.repliesStreamId();
            await("the request is sent",
                () -> outbox.sendConnect(streamId, streamId + 1,
                owner.loop.channels.link(memberId).responseChannel()));
        }

        /** Asks for the status. The member has then taken earlier requests, except those of sessions. */
        public MemberStatus status()
        {
            final long asked = --nonce;
            send(to -> to.sendAskStatus(asked));
            return (MemberStatus)expect("onStatus", asked).get(2);
        }

        /** Opens a session at this member, which must lead. */
        public long openSession()
        {
            final long asked = --nonce;
            send(to -> to.sendOpenSession(asked));
            return (Long)expect("onSessionOpened", asked).get(2);
        }

        /** The messages received so far that begin with this method's name and these arguments. */
        public List<List<Object>> all(final Object... start)
        {
            return received.stream().filter(call -> call.size() >= start.length &&
                call.subList(0, start.length).equals(List.of(start))).toList();
        }

        public boolean has(final Object... start)
        {
            return !all(start).isEmpty();
        }

        /** Waits for such a message, and returns the first. */
        public List<Object> expect(final Object... start)
        {
            await(Arrays.toString(start), () -> has(start));
            return all(start).get(0);
        }
    }
}

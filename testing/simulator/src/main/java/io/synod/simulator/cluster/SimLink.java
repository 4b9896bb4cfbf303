// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.List;
import java.util.function.Predicate;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.AcksDecoder;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.simulator.check.Violation;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.environment.SimPart;
import io.synod.simulator.environment.SimStream;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;
import io.synod.transport.aeron.ResponseStream;

/**
 * The link between one client and one member: a stream each for requests, answers and subscribed commands. While
 * connected, it neither loses nor duplicates frames. It breaks when either side crashes, after a long network outage,
 * or at random. A suffix of the frames in flight is then lost, and the client notices late or never.
 */
public final class SimLink extends SimPart
{
    private static final int FRAMES_PER_TURN = 20;
    private static final int CALM_LENGTH = 64;
    /** The probability that a frame wakes the member. Other frames wait until the member next polls. */
    private static final double WAKES_MEMBER = 0.15;
    private static final double NOTICED_AT_ONCE = 0.3;

    private final ClientHeaderDecoder header = new ClientHeaderDecoder();
    private final LinkEnd member;
    final long connectionId;
    private final SimStream requests;
    private final SimStream answers;
    private final SimStream commands;
    private final List<SimStream> streams;
    /** Whether acknowledgements of commands are lost, while all else arrives. */
    public boolean isDeaf;
    /** Whether the client is inside the member, so that frames take no time. */
    boolean isLocal;
    boolean hasMemberCrashed;
    private boolean isClientThere = true;
    private boolean isCalm;
    private boolean isCut;
    /** Whether frames can be delivered. */
    private boolean isConnected;
    /** Whether the client believes that the link is connected. */
    private boolean isUp;
    private long cuts;
    /** Wakes the client. Null if the client polls at its own pace; then only some requests wake the member. */
    private Runnable onArrival;

    SimLink(
        final SimOptions options,
        final EventQueue events,
        final SimRandom random,
        final LinkEnd member,
        final long connectionId)
    {
        super(options, events, random);
        this.member = member;
        this.connectionId = connectionId;
        final int length = options.clients().streamLength();
        requests = new SimStream(length);
        answers = new SimStream(length);
        commands = new SimStream(length);
        streams = List.of(requests, answers, commands);
        connectLater();
        member.attach(this);
    }

    // The following methods are the client's end of the link.

    /** Makes every frame sent after this call wake its receiver on arrival. */
    void onArrival(final Runnable wakeClient)
    {
        onArrival = wakeClient;
    }

    boolean isUp()
    {
        return isUp && isClientThere;
    }

    boolean sendRequest(
        final DirectBuffer head, final int headLength, final DirectBuffer body, final int bodyOffset, final int length)
    {
        if (!isUp() || requests.isFull() || drawBackPressure())
        {
            return false;
        }
        final long arrivesNs = send(requests, SimStream.join(head, headLength, body, bodyOffset, length));
        member.onSent(head, body, bodyOffset, length);
        // A sleeping replica does not poll, so its node wakes it for each frame.
        final boolean isPrompt = isLocal || isCalm && member.isNamedLog() || onArrival != null;
        if (isConnected && (random.chance(WAKES_MEMBER) || isPrompt))
        {
            events.after(arrivesNs - events.nowNs(), member::wake);
        }
        return true;
    }

    private long send(final SimStream stream, final byte[] bytes)
    {
        final long arrivesNs = stream.send(bytes, events.nowNs() + (isLocal ? 0 : delayNs()));
        if (random.chance(options.clients().spoilt()))
        {
            stream.corrupt(random);
        }
        return arrivesNs;
    }

    int pollReplies(final Predicate<SimStream.Frame> client)
    {
        return poll(answers, client);
    }

    int pollCommands(final Predicate<SimStream.Frame> client)
    {
        return poll(commands, client);
    }

    /** Passes arrived frames to their receiver until it refuses one, and returns the number that it took. */
    private int poll(final SimStream stream, final Predicate<SimStream.Frame> receiver)
    {
        int count = 0;
        for (; count < FRAMES_PER_TURN && !isCut; count++)
        {
            final SimStream.Frame frame = stream.arrived(events.nowNs());
            if (frame == null || !receiver.test(frame))
            {
                break;
            }
            stream.remove();
        }
        return count;
    }

    /** Called when the client crashes. A prefix of its requests in flight may still arrive. */
    void crash()
    {
        requests.lose(random.between(0, requests.size()));
        leave();
    }

    /** Called when the client closes its end. */
    void leave()
    {
        isClientThere = false;
        events.after(lingerNs(), this::breakOff);
    }

    boolean isGone()
    {
        return !isClientThere && !isConnected;
    }

    // The following methods are the member's end of the link.

    int pollRequests(final Predicate<SimStream.Frame> node)
    {
        return isConnected ? poll(requests, node) : 0;
    }

    /** Called when the member crashes. A prefix of the frames that it sent may still arrive. */
    void onMemberCrash()
    {
        hasMemberCrashed = true;
        isConnected = false;
        requests.lose(0);
        answers.lose(random.between(0, answers.size()));
        commands.lose(random.between(0, commands.size()));
        noticeLater();
    }

    void onMemberStart()
    {
        connectLater();
    }

    // The following methods inject and heal faults.

    public void cut()
    {
        isCut = true;
        final long cutId = ++cuts;
        events.after(lingerNs(), () ->
        {
            if (isCut && cutId == cuts)
            {
                breakOff();
            }
        });
    }

    public void heal()
    {
        if (isCut)
        {
            isCut = false;
            connectLater();
        }
    }

    /**
     * Drops frames in flight without either side noticing. The bits of {@code selected} select requests (1), answers
     * (2) and commands (4).
     */
    void loseSilently(final int selected)
    {
        for (int i = 0; i < streams.size(); i++)
        {
            if ((selected >> i & 1) != 0)
            {
                streams.get(i).lose(random.between(0, streams.get(i).size()));
            }
        }
    }

    public void calm()
    {
        isCalm = true;
        streams.forEach(stream -> stream.widen(CALM_LENGTH));
        heal();
        connectLater();
    }

    String describe()
    {
        return "(" + requests.size() + ", " + answers.size() + ", " + commands.size() + (isConnected ? ")" : ") lost");
    }

    private void breakOff()
    {
        isConnected = false;
        streams.forEach(stream -> stream.lose(0));
        noticeLater();
    }

    private void noticeLater()
    {
        if (random.chance(NOTICED_AT_ONCE))
        {
            isUp = false;
            return;
        }
        events.after(lingerNs(), () -> isUp &= isConnected);
    }

    private void connectLater()
    {
        events.after(delayNs() + random.exponential(options.delayNs()), this::connect);
    }

    private void connect()
    {
        if (isConnected || isCut || !isClientThere || !member.isAlive())
        {
            return;
        }
        // Requests from the previous connection must not arrive.
        requests.lose(0);
        isConnected = true;
        isUp = true;
        if (onArrival != null)
        {
            onArrival.run();
        }
    }

    private boolean drawBackPressure()
    {
        return !isCalm && random.chance(options.backPressure());
    }

    private long lingerNs()
    {
        final long timeoutNs = options.timing().leaderTimeoutNs();
        return isCalm ? timeoutNs / 4 : random.exponential(timeoutNs);
    }

    private long delayNs()
    {
        final long delayNs = options.delayNs() / 4 + random.between(0, 2 * options.delayNs());
        return isCalm ? Math.min(delayNs, options.timing().heartbeatIntervalNs() / 2) : delayNs;
    }

    ResponseStream openAnswers()
    {
        return new Responses(answers);
    }

    ResponseStream openCommands()
    {
        return new Responses(commands);
    }

    /** A stream that a member has opened to the client. Sending after it is closed is a violation. */
    private final class Responses implements ResponseStream
    {
        private final SimStream stream;
        private boolean isClosed;

        Responses(final SimStream stream)
        {
            this.stream = stream;
        }

        @Override
        public boolean offer(
            final DirectBuffer head, final int headLength, final DirectBuffer body, final int offset, final int length)
        {
            Violation.check(!isClosed, "B2", "a frame was sent on connection {} after it was closed", connectionId);
            if (!isConnected || !member.isAlive() || stream.isFull() || drawBackPressure())
            {
                return false;
            }
            if (isDeaf && stream == answers && header.wrap(head, 0).templateId() == AcksDecoder.TEMPLATE_ID)
            {
                return true;
            }
            final long arrivesNs = send(stream, SimStream.join(head, headLength, body, offset, length));
            if (onArrival != null)
            {
                events.after(arrivesNs - events.nowNs(), onArrival);
            }
            return true;
        }

        @Override
        public boolean offerPaced(
            final DirectBuffer head, final int headLength, final DirectBuffer body, final int offset, final int length)
        {
            return offer(head, headLength, body, offset, length);
        }

        @Override
        public boolean isConnected()
        {
            return isConnected;
        }

        @Override
        public boolean isFailed()
        {
            return false;
        }

        @Override
        public void close()
        {
            isClosed = true;
        }
    }
}

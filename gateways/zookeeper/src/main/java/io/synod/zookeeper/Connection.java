// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;

import io.synod.tree.AccessRules;
import io.synod.tree.Acl;
import io.synod.tree.Applied;
import io.synod.tree.Identity;
import io.synod.tree.MalformedRecordException;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeRequest;
import io.synod.tree.TreeView;

/**
 * One client connection. Responses are sent in request order. A write is sent to the members immediately, but later
 * requests are answered only once this gateway has seen the write's result. That result is a <em>step</em>: the update
 * of the tree by one applied command ({@link Applied}).
 * <p>
 * A started request is answered as soon as all earlier requests are, even if the client is not reading. If its response
 * were built later, it would wrongly reflect later writes. To bound memory, the connection instead stops starting
 * requests, which then wait in its inbox and in the socket.
 */
final class Connection
{
    /** No request is started while the client has this many requests, or this many bytes, in flight. */
    private static final int MAX_REQUESTS = 1_000;
    private static final int MAX_REQUEST_BYTES = 4 << 20;
    /**
     * No request is started while this many reads wait for writes. Their responses may be large, and are all built at
     * the same time.
     */
    static final int MAX_WAITING_READS = 32;
    /** The socket is not read while the inbox uses this much heap. */
    private static final int MAX_INBOX_BYTES = 64 << 10;
    private static final int FRAME_OVERHEAD = 32;
    /** A client that leaves this many bytes unread is disconnected, because watch events cannot be withheld. */
    static final int MAX_UNSENT_BYTES = 64 << 20;
    /**
     * The maximum total length of a client's identities. Every write carries all of them, so they must fit into one
     * command together with the longest request.
     */
    private static final int MAX_IDENTITY_CHARS = 64 << 10;
    /** How long a client may take to send its handshake, and to read the last responses of a closing connection. */
    static final int TIMEOUT_SECONDS = 10;
    private static final int SYNC_CONNECTED = 3;

    /** A started request that has not been answered yet. */
    private static final class Request
    {
        private final int xid;
        private final int type;
        private final RecordReader in;
        private final int length;
        private final long startNs = System.nanoTime();
        /** The opcode of each operation of a write. */
        private int[] types;
        /** The error code, if the request could not be decoded. */
        private int error;
        private boolean isWaiting;
        private Applied step;

        private Request(final int xid, final int type, final RecordReader in, final int length)
        {
            this.xid = xid;
            this.type = type;
            this.in = in;
            this.length = length;
        }
    }

    private final Channel channel;
    private final Clients clients;
    private final TreeChannel treeChannel;
    final ConnectionStats stats;
    private final Deque<Request> requests = new ArrayDeque<>();
    /** Requests that have arrived but were not started. */
    private final Deque<byte[]> inbox = new ArrayDeque<>();
    private int inboxBytes;
    private int requestBytes;
    private int waitingReads;
    /** Seconds until the connection is closed; 0 if there is no deadline. */
    private int secondsLeft = TIMEOUT_SECONDS;
    private List<Identity> identities;
    private boolean hasBegun;
    /** Null except while a handshake is in progress. */
    private Handshake handshake;
    /**
     * The number of a step applied after the handshake arrived, or 0 if none is known yet. Resuming the session fails
     * if another connection has taken it since that step.
     */
    private long knownStep;
    private long session;
    /** Identifies this connection's use of the session. It changes when the session moves to another connection. */
    private long attachment;
    private int timeoutMs;
    private boolean wasActive;
    private boolean isEnding;
    private boolean isFlushDue;

    Connection(final Channel channel, final Clients clients, final List<Identity> identities)
    {
        this.channel = channel;
        this.clients = clients;
        treeChannel = clients.treeChannel;
        stats = new ConnectionStats(channel.remoteAddress(), clients.counts);
        this.identities = List.copyOf(identities);
    }

    List<Identity> identities()
    {
        return identities;
    }

    long session()
    {
        return session;
    }

    long attachment()
    {
        return attachment;
    }

    /** Returns whether the client has sent anything since the last call. */
    boolean takeActivity()
    {
        final boolean active = wasActive;
        wasActive = false;
        return active;
    }

    /** Called once a second. Timeouts count these calls, so a pause of this process cannot time a client out. */
    void onSecond()
    {
        if (secondsLeft > 0 && --secondsLeft == 0 || handshake != null && !clients.allowsHandshake(handshake.sinceNs()))
        {
            close();
        }
    }

    /** Receives a request, without its length prefix. */
    void onFrame(final byte[] frame)
    {
        wasActive = true;
        stats.onReceived();
        if (!isEnding)
        {
            inbox.add(frame);
            inboxBytes += FRAME_OVERHEAD + frame.length;
            startRequests();
        }
    }

    /** Starts as many requests as the limits allow. Call this whenever capacity may have become free. */
    void startRequests()
    {
        while (!isEnding && !inbox.isEmpty() && canStartRequest())
        {
            if (treeChannel.isFull() && needsMembers(inbox.peek()))
            {
                clients.awaitCapacity(this);
                break;
            }
            final byte[] frame = inbox.poll();
            inboxBytes -= FRAME_OVERHEAD + frame.length;
            start(frame);
        }
        channel.config().setAutoRead(inboxBytes < MAX_INBOX_BYTES);
    }

    private boolean canStartRequest()
    {
        return !hasBegun || session != 0 && channel.isWritable() && requests.size() < MAX_REQUESTS &&
            requestBytes < MAX_REQUEST_BYTES && waitingReads < MAX_WAITING_READS;
    }

    private boolean needsMembers(final byte[] frame)
    {
        return !hasBegun ||
            frame.length >= 2 * Integer.BYTES && isSubmitted(ByteBuffer.wrap(frame).getInt(Integer.BYTES));
    }

    private static boolean isSubmitted(final int type)
    {
        return ChangeRequests.isChange(type) || type == OpCode.SYNC || type == OpCode.CLOSE_SESSION;
    }

    private void start(final byte[] frame)
    {
        // Count the start of a request as session activity, because the client's pings may be queued behind it.
        wasActive = true;
        try
        {
            if (hasBegun)
            {
                onRequest(frame);
            }
            else
            {
                hasBegun = true;
                secondsLeft = 0;
                begin(frame);
            }
        }
        catch (final MalformedRecordException ex)
        {
            close();
        }
    }

    private void begin(final byte[] frame)
    {
        if (handshake == null)
        {
            handshake = Handshake.read(RecordReader.of(frame), clients);
        }
        if (!clients.allowsHandshake(handshake.sinceNs()))
        {
            close();
        }
        else if (handshake.isResuming() && knownStep == 0)
        {
            // Send a no-op first, to obtain knownStep. The resume command could get stuck in an isolated member's queue
            // while the client moves to another server. knownStep makes that stale command fail, instead of taking the
            // session back.
            treeChannel.send(TreeRequest::hello, step -> onMembersReached(step, frame));
        }
        else
        {
            treeChannel.send(origin -> handshake.command(origin, knownStep), this::onSession);
        }
    }

    /** Closes the connection unless the handshake can continue after this step. */
    private boolean continuesHandshake(final Applied step)
    {
        // A client that has seen a later zxid than the members have must come from another cluster.
        if (step == null || isEnding || !channel.isActive() || step.view().zxid() < handshake.lastZxid() ||
            step.error() == TreeError.SESSION_MOVED)
        {
            close();
        }
        return !isEnding;
    }

    /**
     * Queues the handshake again, because its second command, which resumes the session, must also wait until the
     * {@link TreeChannel} has capacity.
     */
    private void onMembersReached(final Applied step, final byte[] frame)
    {
        if (continuesHandshake(step))
        {
            knownStep = step.view().step();
            hasBegun = false;
            inbox.addFirst(frame);
            inboxBytes += FRAME_OVERHEAD + frame.length;
            startRequests();
        }
    }

    private void onSession(final Applied step)
    {
        if (!continuesHandshake(step))
        {
            return;
        }
        final boolean isOpen = step.error() == TreeError.OK;
        if (isOpen)
        {
            session = step.session().id();
            attachment = step.session().attachment();
            timeoutMs = step.session().timeoutMs();
            clients.onSession(this);
        }
        final RecordWriter out = new RecordWriter().writeInt(0).writeInt(0).writeInt(timeoutMs).writeLong(session)
            .writeBytes(isOpen ? handshake.password() : new byte[SessionPasswords.LENGTH]);
        if (handshake.hasReadOnly())
        {
            out.writeBoolean(false);
        }
        handshake = null;
        send(out);
        if (!isOpen)
        {
            end();
            return;
        }
        startRequests();
    }

    private void onRequest(final byte[] frame)
    {
        final RecordReader in = RecordReader.of(frame);
        final int xid = in.readInt();
        final int type = in.readInt();
        if (type == OpCode.AUTH)
        {
            authenticate(in);
            return;
        }
        final Request request = new Request(xid, type, in, frame.length);
        requests.add(request);
        requestBytes += request.length;
        waitingReads += isSubmitted(type) ? 0 : 1;
        try
        {
            if (ChangeRequests.isChange(type))
            {
                final ChangeRequests.Changes changes = ChangeRequests.read(type, in);
                request.types = changes.types();
                final TreeRequest.Change change =
                    new TreeRequest.Change(session, attachment, identities, type == OpCode.MULTI, changes.ops());
                submit(request, origin -> TreeRequest.change(origin, change));
            }
            else if (type == OpCode.SYNC)
            {
                submit(request, TreeRequest::hello);
            }
            else if (type == OpCode.CLOSE_SESSION)
            {
                submit(request, origin -> TreeRequest.close(origin, session, attachment));
            }
        }
        catch (final RequestError ex)
        {
            request.error = ex.error;
        }
        catch (final MalformedRecordException ex)
        {
            request.error = RequestError.MARSHALLING_ERROR;
        }
        answer();
    }

    private void submit(final Request request, final Function<TreeRequest.Origin, byte[]> command)
    {
        request.isWaiting = true;
        treeChannel.send(command, step ->
        {
            if (step == null)
            {
                // The outcome is unknown, which ZooKeeper's protocol reports as a lost connection.
                close();
                return;
            }
            request.isWaiting = false;
            request.step = step;
            answer();
            startRequests();
        });
    }

    void addIdentity(final Identity identity)
    {
        if (!identities.contains(identity))
        {
            final List<Identity> more = new ArrayList<>(identities);
            more.add(identity);
            identities = List.copyOf(more);
        }
    }

    private void authenticate(final RecordReader in)
    {
        in.readInt();
        final String scheme = in.readText();
        final byte[] proof = in.readBytesOrNull();
        final boolean isKnown = scheme.equals("digest") && proof != null &&
            proof.length + identities.stream().mapToInt(identity -> identity.id().length()).sum() <=
            MAX_IDENTITY_CHARS;
        if (isKnown)
        {
            clients.digests.identitiesOf(proof).forEach(this::addIdentity);
        }
        // These schemes need no proof: the address, and any certificate, are known from the connection.
        final boolean isProved = isKnown || (scheme.equals("ip") || scheme.equals("x509")) &&
            identities.stream().anyMatch(identity -> identity.scheme().equals(scheme));
        send(head(OpCode.AUTH_XID, 0, isProved ? TreeError.OK : RequestError.AUTH_FAILED));
        if (!isProved)
        {
            end();
        }
    }

    /** Answers requests in order, until one is still waiting for the members. */
    private void answer()
    {
        while (!isEnding && !requests.isEmpty() && !requests.peek().isWaiting)
        {
            final Request request = requests.poll();
            requestBytes -= request.length;
            waitingReads -= isSubmitted(request.type) ? 0 : 1;
            answer(request);
            stats.onAnswer(request.type, request.xid, treeChannel.view().zxid(), System.nanoTime() - request.startNs);
        }
    }

    private void answer(final Request request)
    {
        if (request.step != null && request.step.error() == TreeError.SESSION_MOVED)
        {
            // An earlier write may be lost, or another connection has the session. Both are reported by disconnecting.
            close();
            return;
        }
        final TreeView view = request.step == null ? treeChannel.view() : request.step.view();
        final RecordWriter out = head(request.xid, view.zxid(), TreeError.OK);
        int error = request.error;
        if (error == TreeError.OK)
        {
            try
            {
                error = answer(request, view, out);
            }
            catch (final RequestError ex)
            {
                error = ex.error;
            }
            catch (final MalformedRecordException ex)
            {
                error = RequestError.MARSHALLING_ERROR;
            }
        }
        send(error == TreeError.OK ? out : head(request.xid, view.zxid(), error));
        if (request.type == OpCode.CLOSE_SESSION || error == TreeError.SESSION_EXPIRED)
        {
            end();
        }
    }

    private int answer(final Request request, final TreeView view, final RecordWriter out)
    {
        if (request.step == null)
        {
            clients.reads.answer(request.type, request.in, view, this, out);
            return TreeError.OK;
        }
        if (request.step.error() == TreeError.OK && request.types != null)
        {
            ChangeRequests.writeResults(out, request.type, request.types, request.step.results());
        }
        else if (request.type == OpCode.SYNC)
        {
            out.writeText(request.in.readText());
        }
        return request.step.error();
    }

    /** Starts a response, with a placeholder for its length. */
    private static RecordWriter head(final int xid, final long zxid, final int error)
    {
        return new RecordWriter().writeInt(0).writeInt(xid).writeLong(zxid).writeInt(error);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
    private void send(final RecordWriter out)
    {
        if (channel.isActive() && channel.bytesBeforeWritable() > MAX_UNSENT_BYTES)
        {
            end();
        }
        if (isEnding)
        {
            return;
        }
        out.setInt(0, out.length() - Integer.BYTES);
        stats.onSent();
        if (!isFlushDue)
        {
            isFlushDue = true;
            clients.sendLater(this);
        }
        channel.write(Unpooled.wrappedBuffer(out.array(), 0, out.length()), channel.voidPromise());
    }

    void flush()
    {
        if (isFlushDue)
        {
            isFlushDue = false;
            channel.flush();
        }
    }

    /** Sends a watch event, if the node's ACL lets this client read it. The type is the protocol's event code. */
    void onEvent(final int type, final String path, final long zxid, final List<Acl> acl)
    {
        if (AccessRules.allows(acl, Acl.READ, identities))
        {
            send(head(OpCode.NOTIFICATION_XID, zxid, TreeError.OK)
                .writeInt(type).writeInt(SYNC_CONNECTED).writeText(path));
        }
    }

    /** Called when the session has ended, or has moved to another connection. */
    void onSessionGone(final Applied step)
    {
        final Request first = requests.peek();
        final boolean isCloseRequested =
            first != null && first.type == OpCode.CLOSE_SESSION && step.session().attachment() == 0;
        if (!isCloseRequested)
        {
            close();
        }
    }

    /** Closes the connection once all responses have been sent, or the client has taken too long to read them. */
    private void end()
    {
        if (isEnding)
        {
            return;
        }
        isEnding = true;
        secondsLeft = TIMEOUT_SECONDS;
        isFlushDue = false;
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed close needs no handling.
    void close()
    {
        isEnding = true;
        channel.close();
    }

    Map<String, Object> traffic()
    {
        return stats.traffic(requests.size() + inbox.size());
    }

    /** Returns the statistics of the connection and its session, for operators. */
    Map<String, Object> figures()
    {
        return stats.all(requests.size() + inbox.size(), session, timeoutMs);
    }
}

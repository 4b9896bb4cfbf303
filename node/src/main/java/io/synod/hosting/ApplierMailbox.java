// SPDX-License-Identifier: Apache-2.0
package io.synod.hosting;

import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.machine.ReplySink;
import io.synod.transport.StateDigests;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.client.MachineReplies;

/**
 * Passes messages between the applier thread and the replica thread, through ring buffers and volatile fields that each
 * have one writer. While the replica thread applies short commands, it takes the applier's role, and their replies
 * bypass the ring.
 * <p>
 * A reply that does not fit waits here, and no further command is applied. Digests that do not fit are dropped, because
 * later ones serve as well. A ring accepts no message above an eighth of its length, so long replies use a separate
 * queue.
 */
public final class ApplierMailbox implements ReplySink
{
    /** This member sends no replies, or no timer is set. */
    static final long NEVER = Long.MAX_VALUE;

    /** Session id, request id and sequence, or connection, nonce and result; then the answer. */
    static final int HEADER_LENGTH = 24;

    /** The longest message in the ring. */
    static final int MAX_MESSAGE = HEADER_LENGTH + MachineReplies.MAX_PART_LENGTH;

    static final int RESULT = 1;
    static final int DIGESTS = 2;
    static final int ANSWERED = 3;

    /** Added to the type of a message whose answer is the next one of {@link #longReply}. */
    static final int LONG = 16;

    /** Message types to the applier. The type of a digest message is the sender's member id plus one. */
    static final int TAKEN = 100;
    static final int ASKED = 101;

    /**
     * The ring sizes in bytes, which are powers of two.
     *
     * @param toApplier for peers' digests, and clients' confirmations of and requests for answers.
     * @param answer    the longest answer that goes into the ring.
     */
    public record Lengths(int toReplica, int toApplier, int queries, int answer)
    {
    }

    /** The lengths for log 0. */
    private static final Lengths USUAL = new Lengths(1 << 20, 1 << 17, 1 << 20, MachineReplies.MAX_PART_LENGTH);
    private static final int LONG_REPLIES = 4;

    private static final int SMALL_RING_LENGTH = 256;

    private final boolean isSmall;
    private final GrowingRing toReplica;
    private final GrowingRing toApplier;
    private final GrowingRing queries;
    /** Longer answers do not go into the ring. */
    private final int maxInRing;
    private final UnsafeBuffer peers = new UnsafeBuffer(new byte[8 + 8 * StateDigests.MAX_DIGESTS]);
    private final Queue<DirectBuffer> longReplies = new OneToOneConcurrentArrayQueue<>(LONG_REPLIES);
    private final UnsafeBuffer waiting = new UnsafeBuffer(new byte[HEADER_LENGTH]);
    private final Consumer<Throwable> reports;
    private final HostedMailbox snapshots;
    private final ShownTables tables = new ShownTables();
    /** Set before the threads start. */
    private LongPredicate shortWork = decided -> false;
    /** Handles a message on the replica thread. */
    private ControlledMessageHandler host = (type, buffer, index, length) -> ControlledMessageHandler.Action.ABORT;
    /** Whether the replica thread is applying commands. */
    private boolean isOnReplica;
    private final HostedLimit limit = new HostedLimit(this::report);
    private final Sleeper applier;
    private final Sleeper replica;
    /** Whether there are messages for which the replica thread has not been woken. */
    private boolean hasNews;
    /** The type and length of the message in {@code waiting}, which did not fit into the ring; 0 if there is none. */
    private int waitingType;
    private int waitingLength;
    /** A long answer that must enter its queue before its message enters the ring; otherwise null. */
    private DirectBuffer waitingReply;
    private volatile long awaitedTimeNs = NEVER;
    private volatile long repliedFrom = NEVER;
    private volatile int memberCount = 1;

    /**
     * Creates an empty mailbox.
     *
     * @param reports takes errors that do not stop the member.
     * @param replica the replica thread.
     */
    public ApplierMailbox(final Consumer<Throwable> reports, final Sleeper replica)
    {
        this(reports, replica, new Sleeper(), USUAL, false);
    }

    /**
     * Creates a mailbox with other ring sizes.
     *
     * @param lengths small rings make answers wait.
     */
    public ApplierMailbox(final Consumer<Throwable> reports, final Sleeper replica, final Lengths lengths)
    {
        this(reports, replica, new Sleeper(), lengths, false);
    }

    private ApplierMailbox(
        final Consumer<Throwable> reports,
        final Sleeper replica,
        final Sleeper applier,
        final Lengths lengths,
        final boolean isSmall)
    {
        this.isSmall = isSmall;
        this.applier = applier;
        snapshots = new HostedMailbox(applier);
        this.replica = replica;
        this.reports = reports;
        toReplica = newRing(lengths.toReplica());
        toApplier = newRing(lengths.toApplier());
        queries = newRing(lengths.queries());
        maxInRing = Math.min(lengths.answer(), toReplica.maxMessageLength() - HEADER_LENGTH);
        if (!isSmall)
        {
            waiting.wrap(new byte[MAX_MESSAGE]);
        }
    }

    /**
     * A mailbox for one of many state machines, whose buffers grow on demand. The machine shares its thread with
     * others: {@code applier} is woken when it has work.
     */
    public static ApplierMailbox small(final Consumer<Throwable> reports, final Sleeper replica, final Sleeper applier)
    {
        return new ApplierMailbox(reports, replica, applier, USUAL, true);
    }

    /** Leaves all commands to the applier's thread. Call this after the applier is created, before the replica runs. */
    public void keepOffReplicaThread()
    {
        shortWork = decided -> false;
    }

    boolean isSmall()
    {
        return isSmall;
    }

    /** The mailbox for the state machine's snapshots. Both threads use it. */
    public HostedMailbox snapshots()
    {
        return snapshots;
    }

    /** The state machine's tables for the status page. */
    public ShownTables tables()
    {
        return tables;
    }

    /** The applier thread, which sleeps while there are no commands or queries. Both threads use it. */
    public Sleeper applier()
    {
        return applier;
    }

    private GrowingRing newRing(final int capacity)
    {
        return new GrowingRing(isSmall ? SMALL_RING_LENGTH : capacity, capacity);
    }

    /** Sets what applies short commands up to a slot, on the replica's thread. */
    void shortWork(final LongPredicate newShortWork)
    {
        shortWork = newShortWork;
    }

    /** Sets what sends the replies to short commands, on the replica's thread. */
    void host(final ControlledMessageHandler newHost)
    {
        host = newHost;
    }

    /** The state machine's limit, as the replica's thread uses it. */
    public HostedLimit limit()
    {
        return limit;
    }

    // Called by the thread that is applying commands.

    @Override
    public boolean makeRoom()
    {
        return waitingLength == 0 || isOnReplica && trySend() || pass();
    }

    /** Records which thread is applying commands. Call this only during that thread's turn. */
    void onReplica(final boolean isThere)
    {
        isOnReplica = isThere;
    }

    /** Hands the reply that waits straight to the host, unless it would overtake one in the ring. */
    private boolean trySend()
    {
        if (waitingType == RESULT && toReplica.isEmpty() &&
            host.onMessage(RESULT, waiting, 0, waitingLength) != ControlledMessageHandler.Action.ABORT)
        {
            waitingLength = 0;
        }
        return waitingLength == 0;
    }

    private boolean pass()
    {
        if (waitingReply != null && longReplies.offer(waitingReply))
        {
            waitingReply = null;
        }
        if (waitingReply == null && toReplica.write(waitingType, waiting, 0, waitingLength))
        {
            waitingLength = 0;
            hasNews = true;
        }
        return waitingLength == 0;
    }

    /** Passes an answer on, or holds it if the ring is full. Call this only after {@link #makeRoom} succeeded. */
    private void put(
        final int type,
        final long first,
        final long second,
        final long third,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (HEADER_LENGTH + length > waiting.capacity() && length <= maxInRing)
        {
            waiting.wrap(new byte[Math.min(MAX_MESSAGE, 2 * (HEADER_LENGTH + length))]);
        }
        waiting.putLong(0, first);
        waiting.putLong(8, second);
        waiting.putLong(16, third);
        if (length <= maxInRing)
        {
            waiting.putBytes(HEADER_LENGTH, buffer, offset, length);
            waitingType = type;
            waitingLength = HEADER_LENGTH + length;
        }
        else
        {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            waitingReply = new UnsafeBuffer(copy);
            waitingType = type + LONG;
            waitingLength = HEADER_LENGTH;
        }
        // On the replica thread the next makeRoom sends it, so that no transport code runs inside the machine.
        if (!isOnReplica)
        {
            pass();
        }
    }

    /**
     * Call this after an iteration, because waking the replica thread for each answer would cost more than the answers.
     */
    void wakeReplica()
    {
        if (hasNews)
        {
            hasNews = false;
            replica.wake();
        }
    }

    @Override
    public void onResult(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (sequence >= repliedFrom)
        {
            onResultAgain(sessionId, requestId, sequence, buffer, offset, length);
        }
    }

    /** Only a leader sends it, but the command may be older than its leadership. */
    @Override
    public void onResultAgain(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (repliedFrom != NEVER)
        {
            put(RESULT, sessionId, requestId, sequence, buffer, offset, length);
        }
    }

    boolean putDigests(
        final MutableDirectBuffer scratch, final long lastSequence, final long[] digests, final int count)
    {
        scratch.putLong(0, lastSequence);
        for (int i = 0; i < count; i++)
        {
            scratch.putLong(8 + 8 * i, digests[i]);
        }
        return toReplica.write(DIGESTS, scratch, 0, 8 + 8 * count);
    }

    int readToApplier(final MessageHandler handler)
    {
        return toApplier.read(handler);
    }

    /** Sets the deadline of the next timer in replicated time; {@link #NEVER} if there is none. */
    void awaitTime(final long timeNs)
    {
        if (timeNs != awaitedTimeNs)
        {
            // A sleeping replica has set its timer for the old deadline.
            hasNews |= timeNs < awaitedTimeNs;
            awaitedTimeNs = timeNs;
        }
    }

    /** Reports an error that does not stop the member. Any thread may call this. */
    public void report(final Throwable problem)
    {
        reports.accept(problem);
    }

    /** Delivers queries until the handler declines one. */
    int readQueries(final ControlledMessageHandler handler)
    {
        return queries.controlledRead(handler);
    }

    /** Passes on the answer to a query. Call this only after {@link #makeRoom} succeeded. */
    void putReply(
        final long connectionId,
        final long nonce,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        put(ANSWERED, connectionId, nonce, result, buffer, offset, length);
    }

    /** The number of members whose states are compared. */
    int memberCount()
    {
        return memberCount;
    }

    // Called by the replica's thread.

    /** Sets the first command whose reply this member sends; {@link #NEVER} while it does not lead. */
    void replyFrom(final long sequence)
    {
        repliedFrom = sequence;
    }

    void memberCount(final int count)
    {
        memberCount = count;
    }

    /**
     * Applies decided commands, if that takes only microseconds.
     *
     * @param decided the last decided slot.
     * @return false if work is left for the applier thread.
     */
    boolean applyShort(final long decided)
    {
        return shortWork.test(decided);
    }

    int readToReplica(final ControlledMessageHandler handler)
    {
        return toReplica.controlledRead(handler);
    }

    boolean hasMessagesToReplica()
    {
        return !toReplica.isEmpty();
    }

    /** The answer that belongs to a {@link #LONG} message. It is never modified. */
    DirectBuffer longReply()
    {
        return longReplies.peek();
    }

    /** Call this when the message of {@link #longReply} has been consumed. */
    void removeLongReply()
    {
        longReplies.remove();
        // The applier may be waiting for space in the queue.
        applier.wake();
    }

    /** Whether an answer of this length comes from {@link #longReply}, and not from the ring, which is overwritten. */
    boolean isLong(final int replyLength)
    {
        return replyLength > maxInRing;
    }

    long awaitedTimeNs()
    {
        return awaitedTimeNs;
    }

    void putPeersDigests(
        final int from, final long lastSequence, final int count, final StateDigests.Digests digests)
    {
        peers.putLong(0, lastSequence);
        for (int i = 0; i < count; i++)
        {
            peers.putLong(8 + 8 * i, digests.digest(i));
        }
        // The type of a message in the ring must be at least 1.
        toApplier.write(from + 1, peers, 0, 8 + 8 * count);
    }

    /** Returns false if the ring is full. */
    boolean putQuery(final DirectBuffer query)
    {
        return queries.write(1, query, 0, query.capacity());
    }

    /**
     * A client has the answers up to a request. The message may be dropped, because the client repeats it.
     *
     * @param requestId inclusive.
     */
    public void putTaken(final long sessionId, final long requestId)
    {
        putRequest(TAKEN, sessionId, requestId);
    }

    /**
     * A client lacks the answers from a request on. The message may be dropped, because the client repeats it.
     *
     * @param requestId the first missing one.
     */
    public void putAsked(final long sessionId, final long requestId)
    {
        putRequest(ASKED, sessionId, requestId);
        applier.wake();
    }

    private void putRequest(final int type, final long sessionId, final long requestId)
    {
        peers.putLong(0, sessionId);
        peers.putLong(8, requestId);
        toApplier.write(type, peers, 0, 16);
    }

    // The layout of digests.

    static long lastSequence(final DirectBuffer buffer, final int index)
    {
        return buffer.getLong(index);
    }

    static int readDigests(final DirectBuffer buffer, final int index, final int length, final long[] into)
    {
        final int count = (length - 8) / 8;
        for (int i = 0; i < count; i++)
        {
            into[i] = buffer.getLong(index + 8 + 8 * i);
        }
        return count;
    }
}

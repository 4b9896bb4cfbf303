// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.concurrent.atomic.AtomicLong;

import io.synod.Appender;
import io.synod.ProducerOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.protocol.Proposal;
import io.synod.session.ProducerClaim;
import io.synod.session.ProducerState;
import io.synod.session.ProducerTable;
import io.synod.session.RecentSequences;

/**
 * The client's state of one producer: its name, its epoch and the numbers of its commands. This state outlasts sessions
 * and connections. When a session opens, the client learns the producer's last number in the log, and no other session
 * can append under the name. So the client can detect duplicates and gaps before it sends anything. Single-threaded
 * except where noted, with no sockets and no clock.
 */
public final class ProducerCore
{
    /** The code for an append whose commands are all in the log already. */
    public static final long DUPLICATE = -101;

    /** The code for an append that leaves a gap, or has both old and new numbers. */
    public static final long OUT_OF_ORDER = -102;

    /** The code for an append that skips numbers while the log has no earlier command of this producer. */
    public static final long NO_HISTORY = -103;

    /** The code for an unusable producer: see {@link #failure}. */
    public static final long FAILED = -104;

    private final String name;
    private final long instance;
    private final ProducerOptions options;
    private final AtomicLong lastNumber = new AtomicLong();
    private volatile long epoch;
    private volatile long epochStart;
    private volatile SynodException failure;
    /** Null until the first session has opened. */
    private RecentSequences recent;
    private boolean hasHistory;

    /** {@code instance} is a random number, different for each producer. */
    public ProducerCore(final String name, final ProducerOptions options, final long instance)
    {
        this.name = name;
        this.options = options;
        this.instance = instance;
        epoch = options.epoch().orElse(1);
    }

    public String name()
    {
        return name;
    }

    /** See {@link ProducerOptions#withLongAppends}. */
    public boolean hasLongAppends()
    {
        return options.hasLongAppends();
    }

    /** Any thread may call this and the next three methods. */
    public long epoch()
    {
        return epoch;
    }

    public long epochStart()
    {
        return epochStart;
    }

    public long lastNumber()
    {
        return lastNumber.get();
    }

    /** Why the producer is unusable; null while it is usable. */
    public SynodException failure()
    {
        return failure;
    }

    /** Whether a session has opened, so that the epoch and the last number are known. */
    public boolean hasOpened()
    {
        return recent != null;
    }

    /** The sequence of the stored command with this number; 0 if it is no longer remembered. */
    public long sequenceOf(final long number)
    {
        return recent.sequenceOf(number);
    }

    ProducerClaim claim()
    {
        // An instance that never held the name cannot resume, so the leader answers a lookup without opening a session.
        final ProducerClaim.Mode mode = hasOpened() || options.isLookup() ? ProducerClaim.Mode.RESUME :
            options.epoch().isPresent() ? ProducerClaim.Mode.TAKE_OVER : ProducerClaim.Mode.NEXT;
        return new ProducerClaim(name, mode, epoch, instance, options.startAfter(), options.expiry().toNanos());
    }

    /**
     * Validates an append while a session is open.
     *
     * @param inFlight the number of commands that wait for their acknowledgement.
     * @return 0 if the append has the next numbers; or a code of this class; or {@link Appender#BACK_PRESSURED} for a
     *     duplicate of commands that are still in flight.
     */
    long validate(final long firstNumber, final int count, final int inFlight)
    {
        final long next = recent.lastNumber() + inFlight + 1;
        if (firstNumber > next)
        {
            return hasHistory ? OUT_OF_ORDER : NO_HISTORY;
        }
        hasHistory = true;
        if (firstNumber == next)
        {
            return 0;
        }
        final long last = firstNumber + count - 1;
        return last >= next ? OUT_OF_ORDER : last > recent.lastNumber() ? Appender.BACK_PRESSURED : DUPLICATE;
    }

    void onAcknowledged(final long sequence)
    {
        recent.add(sequence);
        lastNumber.setRelease(recent.lastNumber());
    }

    void onOpened(final ProducerState state)
    {
        if (state.lastNumber() < lastNumber())
        {
            fail(Reason.CLUSTER_REPLACED, "was acknowledged up to number " + lastNumber() + ", but the log ends with " +
                "its number " + state.lastNumber() + ", as after a restore from a backup: open the name again, and " +
                "resend the commands after lastNumber()");
            return;
        }
        recent = state.recent().copy();
        hasHistory |= state.lastNumber() > 0;
        epochStart = state.epochStart();
        lastNumber.setRelease(state.lastNumber());
    }

    /**
     * Handles a leader's rejection of the claim, which is the request to open a session under the producer's name.
     *
     * @param code         a code of {@link Proposal}.
     * @param currentEpoch the epoch of the name's current holder, if the claimed epoch is stale.
     * @param wasReplaced  whether this client has seen the cluster be replaced.
     * @return true if the claim has changed, and must be sent as a new request.
     */
    boolean onRejected(final long code, final long currentEpoch, final boolean wasReplaced)
    {
        final boolean isLost = code == Proposal.STALE_EPOCH || code == Proposal.PRODUCER_UNKNOWN;
        if (code == Proposal.STALE_EPOCH && claim().mode() == ProducerClaim.Mode.NEXT)
        {
            epoch = Math.max(epoch, currentEpoch) + 1;
            return true;
        }
        if (isLost && wasReplaced && hasOpened())
        {
            fail(Reason.CLUSTER_REPLACED, "was opened in a cluster that has been replaced, perhaps by a restore from " +
                "a backup: open the name again, and resend the commands after lastNumber()");
        }
        else if (code == Proposal.STALE_EPOCH && currentEpoch < epoch)
        {
            fail(Reason.PRODUCER_FENCED, "with epoch " + epoch + " is fenced, because the name now has the lower " +
                "epoch " + currentEpoch + ": the log was restored, or the name has expired and was reused. If no " +
                "other producer uses the name, open it again, and resend the commands after lastNumber()");
        }
        else if (code == Proposal.STALE_EPOCH)
        {
            fail(Reason.PRODUCER_FENCED, "with epoch " + epoch + " is fenced, because another producer has opened " +
                "the name with epoch " + currentEpoch + ": stop this one, or give each instance its own name");
        }
        else if (code == Proposal.PRODUCER_UNKNOWN)
        {
            fail(Reason.PRODUCER_EXPIRED, "is no longer known to the log: it was unused for " + options.expiry() +
                ", or a restore has lost it. Open the name again with ProducerOptions.withStartAfter");
        }
        else if (code == Proposal.NOT_OWNER)
        {
            fail(Reason.NOT_PERMITTED, "belongs to another client: choose another name, or use its credentials");
        }
        else if (code == Proposal.PRODUCER_LIMIT)
        {
            fail(Reason.LIMIT_REACHED, "cannot be opened, because the log already has " + ProducerTable.MAX_PRODUCERS +
                " producers: reuse a name, or wait until one expires (ProducerOptions.withExpiry)");
        }
        // Other codes, such as the one for a full disk, are temporary.
        return false;
    }

    private void fail(final Reason reason, final String message)
    {
        failure = new SynodException(reason, "producer '" + name + "' " + message);
    }

    /** The exception for an append that got {@link #OUT_OF_ORDER}, {@link #NO_HISTORY} or {@link #FAILED}. */
    public SynodException explain(final long code, final long firstNumber, final int count, final int inFlight)
    {
        if (code == FAILED)
        {
            return failure;
        }
        final String rejected = "producer '" + name + "' cannot append " +
            (count == 1 ? "number " + firstNumber : "numbers " + firstNumber + " to " + (firstNumber + count - 1));
        return code == NO_HISTORY ?
            new SynodException(Reason.PRODUCER_EXPIRED, rejected + ", because the log knows no earlier number of " +
                "it: the name is new, or has expired. Start at 1, or open it with ProducerOptions.withStartAfter") :
            new SynodException(Reason.OUT_OF_ORDER, rejected + ", because its next number is " +
                (lastNumber() + inFlight + 1) + ": continue with that one");
    }
}

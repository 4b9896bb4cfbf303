// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.synod.annotation.Internal;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.LogCopy;

/**
 * The messages from one log to another, as compared during recovery from the loss of a majority. The comparison uses
 * the surviving copy of each log. The copies agree up to some message number. Later messages that only the sender has
 * are <i>missed</i>, and later messages that only the target has are <i>orphans</i>. A link has both kinds only if the
 * sender's copy ends with commands that were never decided.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class MessageLink
{
    /** The copy of the receiving log; null if it has no copy, or accepts no messages. */
    final LogCopy target;
    /** The sender's messages that are in its outbox, or that the target lacks, as far as they can be read. */
    final NavigableMap<Long, byte[]> sentMessages = new TreeMap<>();
    /** The messages that the target has applied after {@link #acknowledged}, as far as they can be read. */
    final NavigableMap<Long, byte[]> appliedMessages = new TreeMap<>();
    /** The sequences of the {@link #appliedMessages} in the target's log, by message number. */
    final NavigableMap<Long, Long> appliedSequences = new TreeMap<>();

    long acknowledged;
    long sent;
    long received;
    /** False if the sender's state machine was not replayed, so that {@link #sent} is only a lower bound. */
    boolean isExact;

    private final LogCopy sender;
    private final String targetName;

    MessageLink(final LogCopy sender, final String targetName, final LogCopy target)
    {
        this.sender = sender;
        this.targetName = targetName;
        this.target = target;
    }

    /** Returns the copy of the sending log. */
    public LogCopy sender()
    {
        return sender;
    }

    /** Returns the name of the receiving log, which may have no copy. */
    public String targetName()
    {
        return targetName;
    }

    /** The last number up to which both copies have the same messages. */
    private long agreed()
    {
        for (final Map.Entry<Long, byte[]> applied : appliedMessages.entrySet())
        {
            final byte[] own = sentMessages.get(applied.getKey());
            if (own != null && !Arrays.equals(own, applied.getValue()))
            {
                return applied.getKey() - 1;
            }
        }
        return Math.min(sent, received);
    }

    /** Returns the messages that the sender has sent and the target lacks, in order. */
    public Collection<byte[]> missed()
    {
        return sentMessages.tailMap(agreed(), false).values();
    }

    /** Returns the messages that the target has applied and the sender has not sent, in order. */
    public Collection<byte[]> orphans()
    {
        return appliedMessages.tailMap(agreed(), false).values();
    }

    /** Returns how many missed messages and orphans cannot be read, because a snapshot has replaced their commands. */
    public long unreadable()
    {
        return sent + received - 2 * agreed() - missed().size() - orphans().size();
    }

    /** Empties the sender's queue, and makes the sender continue with the message number that the target expects. */
    public void discard()
    {
        if (sent != received || agreed() != sent)
        {
            renumber(Long.MAX_VALUE, received);
        }
    }

    /**
     * Delivers the messages that the target has missed, and makes the sender continue with the number that the target
     * expects. Reports what was resent and what cannot be repaired.
     */
    public void repair(final Consumer<Finding> report)
    {
        if (target == null)
        {
            if (sent > acknowledged)
            {
                report.accept(finding(Finding.Kind.GAP, count(sent - acknowledged) + " not delivered, because that " +
                    "log is missing. Create it again within five minutes of the restart to receive them."));
            }
        }
        else if (received < acknowledged)
        {
            resend(report);
        }
        else if (received > agreed())
        {
            // Discard the sender's messages up to the last agreed one. If the sender's state machine was not replayed,
            // its outbox may hold more than is known here, so discard all that the target has received.
            renumber(isExact ? agreed() : received, received);
            report.accept(describeOrphans());
        }
    }

    private void resend(final Consumer<Finding> report)
    {
        // The first messages may have gone to a log of the same name that was dropped since.
        final boolean mayBeReplacement = received == 0 && target.id() > sender.id();
        final Collection<byte[]> messages =
            mayBeReplacement || target.isShortened() ? List.of() : sentMessages.headMap(acknowledged, true).values();
        long last = received;
        for (final byte[] message : messages)
        {
            target.append(Envelope.begin(Envelope.DELIVER).writeInt(sender.id()).writeText(sender.name())
                .writeLong(last).writeLong(++last).writeInt(1).writeBytes(message).toBytes());
        }
        if (last > received)
        {
            report.accept(finding(Finding.Kind.RESENT, count(last - received) + " lost by the target, and delivered " +
                "again after its sequence " + target.lastSequence() + "."));
        }
        if (last < acknowledged)
        {
            renumber(acknowledged, last);
            report.accept(finding(Finding.Kind.GAP, count(acknowledged - last) + " lost" +
                (mayBeReplacement ? ", or went to an earlier log of that name." : ".") +
                (isAppender() ? " Their batches are applied only in part." : "")));
        }
    }

    private Finding describeOrphans()
    {
        final long agreed = agreed();
        final Long first = appliedSequences.get(agreed + 1);
        final String applied = count(received - agreed) + " applied" +
            (first == null ? "" : " from the target's sequence " + first + " on");
        if (!isExact)
        {
            return finding(Finding.Kind.UNCHECKED, applied + ". The sender may have lost the commands that sent them.");
        }
        return finding(Finding.Kind.GAP, applied + ", but the sender has lost the commands that sent them. " +
            (isAppender() ? "These batches are applied only in part: their offsets have not moved, so the " +
            "application may append them again." : "It may send them again."));
    }

    private boolean isAppender()
    {
        return sender.options().machine().orElse("").equals(AppenderMachine.KIND);
    }

    private String count(final long messages)
    {
        return messages + (messages == 1 ? " message" : " messages") + " from log " + sender.name() + " to log " +
            targetName + (messages == 1 ? " was" : " were");
    }

    private Finding finding(final Finding.Kind kind, final String text)
    {
        return new Finding(kind, targetName, text);
    }

    private void renumber(final long discardedThrough, final long last)
    {
        sender.append(
            Envelope.begin(Envelope.RENUMBER).writeText(targetName).writeLong(discardedThrough).writeLong(last)
            .toBytes());
    }
}

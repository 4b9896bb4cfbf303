// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.time.Duration;
import java.util.regex.Pattern;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.messaging.Messaging;
import io.synod.transactions.protocol.Wire;

/** Registers the partitions' state machine with every member that has this artifact. */
public final class PartitionKind implements MachineKind
{
    public static final Duration DEFAULT_HISTORY = Duration.ofMinutes(1);

    private static final String HISTORY = "snapshotHistoryMs";
    private static final Duration MAX_HISTORY = Duration.ofDays(1);
    private static final Pattern MILLIS = Pattern.compile("[0-9]{1,8}");

    public static LogOptions withHistory(final LogOptions options, final Duration history)
    {
        if (history.isNegative() || history.compareTo(MAX_HISTORY) > 0)
        {
            throw new IllegalArgumentException("history=" + history + " must be from zero to one day");
        }
        return options.withProperty(HISTORY, Long.toString(history.toMillis()));
    }

    /**
     * Reads the history property, and uses the default if it is invalid. An existing log may have an invalid value,
     * which must not stop a replica.
     */
    private static Duration historyOf(final LogOptions options)
    {
        return options.property(HISTORY).filter(MILLIS.asMatchPredicate())
            .map(millis -> Duration.ofMillis(Long.parseLong(millis))).orElse(DEFAULT_HISTORY);
    }

    @Override
    public String name()
    {
        return Wire.MACHINE_KIND;
    }

    @Override
    public ReplicatedStateMachine create(final MachineContext context)
    {
        return Messaging.host(context,
            outbox -> new PartitionMachine(new Siblings(context.logName(), outbox), historyOf(context.options())));
    }
}

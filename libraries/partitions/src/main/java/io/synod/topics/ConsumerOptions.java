// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

import io.synod.ErrorPolicy;
import io.synod.Start;
import io.synod.topics.format.GroupKeys;

/**
 * The options of a consumer. Instances are immutable: each {@code with} method returns a copy, or throws
 * {@link IllegalArgumentException} for an invalid value.
 */
public final class ConsumerOptions
{
    private static final Duration MIN_LEASE = Duration.ofSeconds(2);
    private static final Duration MAX_DURATION = Duration.ofDays(365);
    private static final int MAX_THREADS = 64;
    private static final int MAX_BATCH = 100_000;
    private static final AssignmentListener NO_LISTENER = new AssignmentListener()
    {
    };

    private final String group;
    private String name = "pid-" + ProcessHandle.current().pid();
    private Start start;
    private Duration lease = Duration.ofSeconds(10);
    private Duration maxPollInterval = Duration.ofMinutes(5);
    private Duration commitInterval = Duration.ofSeconds(1);
    private AssignmentListener listener = NO_LISTENER;
    private ErrorPolicy errorPolicy = ErrorPolicy.stop();
    /** Where to continue if retention has deleted the next record; null if the consumer fails instead. */
    private Start startWhenOvertaken;
    private int threads = 1;
    private int maxBatch = 500;
    private boolean hasShutdownHook = true;

    private ConsumerOptions(final String group)
    {
        this.group = group;
        start = group == null ? Start.beginning() : Start.oldest();
    }

    /**
     * Returns the default options for a consumer in a group. The consumers of a group share the partitions, and each
     * group receives all records.
     *
     * @param group up to 64 ASCII letters, digits, {@code .}, {@code _} and {@code -}; the first is a letter or digit.
     */
    public static ConsumerOptions group(final String group)
    {
        return new ConsumerOptions(new GroupKeys(group).group());
    }

    /** Returns the options for a consumer that reads all partitions, and stores nothing in the cluster. */
    public static ConsumerOptions noGroup()
    {
        return new ConsumerOptions(null);
    }

    /**
     * Sets the name under which operators see the consumer. The default is {@code pid-} and the process id.
     *
     * @param newName follows the rules for a group's name; it need not be unique.
     */
    public ConsumerOptions withName(final String newName)
    {
        if (!GroupKeys.isName(Objects.requireNonNull(newName, "name must not be null")))
        {
            throw new IllegalArgumentException("the name of a consumer must be 1 to 64 ASCII letters, digits, " +
                "'.', '_' or '-', and start with a letter or digit");
        }
        return with(copy -> copy.name = newName);
    }

    /**
     * Sets where a new group, or a consumer without a group, starts in each partition. An existing group resumes at its
     * offsets. The default is {@link Start#oldest} for a group, as in Kafka. Without a group it is {@link
     * Start#beginning}, which fails if retention has deleted a record. A consumer refuses to start at a time in the
     * future. Partitions that are added later always start at their first record.
     */
    public ConsumerOptions withStart(final Start newStart)
    {
        ConsumerGroup.checkStart(newStart);
        return with(copy -> copy.start = newStart);
    }

    /**
     * Sets how long the partitions of a dead consumer wait before they move to other consumers. The default is 10
     * seconds. The lease is renewed in the background, however long the handler takes.
     *
     * @param newLease from 2 seconds to a year.
     */
    public ConsumerOptions withLease(final Duration newLease)
    {
        return with(copy -> copy.lease = checked("lease", newLease, MIN_LEASE));
    }

    /**
     * Sets how long the consumer may spend in one call of its handler, or between two polls. After that its partitions
     * move to other consumers, and it joins again at its next poll. The default is 5 minutes.
     *
     * @param interval from 1 second to a year.
     */
    public ConsumerOptions withMaxPollInterval(final Duration interval)
    {
        return with(copy -> copy.maxPollInterval = checked("maxPollInterval", interval, Duration.ofSeconds(1)));
    }

    /**
     * Sets how often the offsets of handled records are committed. The default is 1 second. They are also committed
     * when a partition moves and when the consumer closes. After a crash, the records since the last commit are
     * delivered again.
     *
     * @param interval from 1 millisecond to a year.
     */
    public ConsumerOptions withCommitInterval(final Duration interval)
    {
        return with(copy -> copy.commitInterval = checked("commitInterval", interval, Duration.ofMillis(1)));
    }

    /**
     * Disables automatic commits. Use it if a record is not finished when the handler returns, and commit with
     * {@link TopicConsumer#commit} or {@link Assignment#commit}.
     */
    public ConsumerOptions withManualCommit()
    {
        return with(copy -> copy.commitInterval = null);
    }

    /** Sets the listener for partitions that the consumer gains and loses. */
    public ConsumerOptions withListener(final AssignmentListener newListener)
    {
        Objects.requireNonNull(newListener, "listener must not be null");
        return with(copy -> copy.listener = newListener);
    }

    /** Sets what happens if the handler throws or a record cannot be decoded. The default is to stop. */
    public ConsumerOptions withErrorPolicy(final ErrorPolicy policy)
    {
        Objects.requireNonNull(policy, "policy must not be null");
        return with(copy -> copy.errorPolicy = policy);
    }

    /**
     * Sets where the consumer continues if retention has deleted its next record. It logs and counts the records that
     * it skips. By default it skips nothing, and fails with {@link PartitionException}.
     *
     * @param newStart {@link Start#oldest} for the oldest retained record, or {@link Start#now} for the end of the
     *                 partition.
     */
    public ConsumerOptions withStartWhenOvertaken(final Start newStart)
    {
        final Start.Kind kind = Objects.requireNonNull(newStart, "start must not be null").kind();
        if (kind != Start.Kind.OLDEST && kind != Start.Kind.NOW)
        {
            throw new IllegalArgumentException(
                "startWhenOvertaken=" + newStart + " must be Start.oldest() or Start.now()");
        }
        return with(copy -> copy.startWhenOvertaken = newStart);
    }

    /**
     * Sets the number of threads that a {@link TopicListener} uses. The default is 1. Each partition has one thread at
     * a time, so its records stay in order, but the handler and the {@link AssignmentListener} must be thread-safe.
     * Each thread counts as a consumer of the group.
     *
     * @param count from 1 to 64.
     */
    public ConsumerOptions withThreads(final int count)
    {
        return with(copy -> copy.threads = checked("threads", count, MAX_THREADS));
    }

    /**
     * Sets the maximum number of records that {@link Topic#listenInBatches} passes to one call. The default is 500.
     *
     * @param records from 1 to 100,000.
     */
    public ConsumerOptions withMaxBatch(final int records)
    {
        return with(copy -> copy.maxBatch = checked("maxBatch", records, MAX_BATCH));
    }

    /**
     * Keeps a listener running while the JVM exits. By default, a listener in a group closes itself then, so that its
     * partitions move to other consumers on SIGTERM. Use this if your own shutdown hook or framework closes the
     * listener at the right moment.
     */
    public ConsumerOptions withoutShutdownHook()
    {
        return with(copy -> copy.hasShutdownHook = false);
    }

    /** Returns the name of the group; empty for {@link #noGroup}. */
    public Optional<String> group()
    {
        return Optional.ofNullable(group);
    }

    String name()
    {
        return name;
    }

    Start start()
    {
        return start;
    }

    Duration lease()
    {
        return lease;
    }

    Duration maxPollInterval()
    {
        return maxPollInterval;
    }

    Optional<Duration> commitInterval()
    {
        return Optional.ofNullable(commitInterval);
    }

    AssignmentListener listener()
    {
        return listener;
    }

    ErrorPolicy errorPolicy()
    {
        return errorPolicy;
    }

    Optional<Start> startWhenOvertaken()
    {
        return Optional.ofNullable(startWhenOvertaken);
    }

    int threads()
    {
        return threads;
    }

    int maxBatch()
    {
        return maxBatch;
    }

    boolean hasShutdownHook()
    {
        return hasShutdownHook && group != null;
    }

    private ConsumerOptions with(final Consumer<ConsumerOptions> change)
    {
        final ConsumerOptions copy = new ConsumerOptions(group);
        copy.name = name;
        copy.start = start;
        copy.lease = lease;
        copy.maxPollInterval = maxPollInterval;
        copy.commitInterval = commitInterval;
        copy.listener = listener;
        copy.errorPolicy = errorPolicy;
        copy.startWhenOvertaken = startWhenOvertaken;
        copy.threads = threads;
        copy.maxBatch = maxBatch;
        copy.hasShutdownHook = hasShutdownHook;
        change.accept(copy);
        return copy;
    }

    private static int checked(final String option, final int value, final int most)
    {
        if (value < 1 || value > most)
        {
            throw new IllegalArgumentException(option + "=" + value + " must be from 1 to " + most);
        }
        return value;
    }

    private static Duration checked(final String option, final Duration value, final Duration least)
    {
        Objects.requireNonNull(value, option + " must not be null");
        if (value.compareTo(least) < 0 || value.compareTo(MAX_DURATION) > 0)
        {
            throw new IllegalArgumentException(
                option + "=" + value + " must be from " + least.toMillis() + " ms to 365 days");
        }
        return value;
    }
}

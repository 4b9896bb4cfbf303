// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import org.agrona.concurrent.NanoClock;

import io.synod.annotation.Internal;
import io.synod.failure.Reason;

/**
 * Creates, finds, alters and drops the named logs of a cluster whose members run with {@code namedLogs=true}. Each
 * has its own order, leader, replicas, retention and state machine.
 * <pre>{@code
 * client.logs().createIfAbsent("orders", LogOptions.defaults()).join();
 * OrderedLog orders = client.log("orders");
 * }</pre>
 * A name consists of parts that are separated by {@code /}. Each part contains only ASCII letters, digits, {@code .},
 * {@code _} and {@code -}, and starts with a letter or digit. Methods throw {@link IllegalArgumentException} for any
 * other name. Their futures fail with {@link io.synod.failure.Reason#NAMED_LOGS_DISABLED} if the members run without
 * {@code namedLogs=true}. All methods are thread-safe.
 */
public interface NamedLogs
{
    /** The maximum length of a name: 200 characters. */
    int MAX_NAME_LENGTH = 200;

    /** The maximum number of named logs in a cluster: 16,384. */
    int MAX_LOGS = 16_384;

    /**
     * Returns a named log. The first call for a name waits up to 30 seconds for the cluster to look it up, and later
     * calls return the same object. The log is closed with its client or node; the log's own {@code close} does
     * nothing.
     * <p>
     * When the log is dropped, its futures, appenders and subscriptions fail with
     * {@link io.synod.failure.Reason#NO_SUCH_LOG}. Call this method again to use a new log with the same name.
     *
     * @param name the log's name.
     * @throws SynodException with {@link io.synod.failure.Reason#NO_SUCH_LOG} if there is no such log.
     */
    OrderedLog log(String name);

    /**
     * Returns the same log as {@link #log}, without blocking the caller.
     *
     * @param name the log's name.
     * @return a future that fails with {@link io.synod.failure.Reason#NO_SUCH_LOG} if there is no such log.
     */
    default CompletableFuture<OrderedLog> logAsync(final String name)
    {
        return CompletableFuture.supplyAsync(() -> log(name));
    }

    /**
     * Creates a log.
     *
     * @param name    the log's name.
     * @param options can be changed later with {@link #alter}, except for the state machine.
     * @return a future that completes when the log has a leader. It fails with
     *         {@link io.synod.failure.Reason#LOG_EXISTS} if the name is in use, with
     *         {@link io.synod.failure.Reason#LIMIT_REACHED} if the cluster has {@link #MAX_LOGS} logs, and with
     *         {@link io.synod.failure.Reason#NO_SUCH_LOG} if a member cannot start its replica, for example because it
     *         lacks the kind of state machine.
     */
    CompletableFuture<LogInfo> create(String name, LogOptions options);

    /**
     * Creates a log, unless it exists with these options. It is safe to repeat this call after any failure.
     *
     * @param name    the log's name.
     * @param options those that are not set, or have their default value, are not compared with an existing log's.
     * @return a future with the new or the existing log. It fails with {@link io.synod.failure.Reason#LOG_EXISTS} if
     *         the log exists with other options, and otherwise like {@link #create}.
     */
    CompletableFuture<LogInfo> createIfAbsent(String name, LogOptions options);

    /** Like {@link #createIfAbsent}, but accepts an existing log with any options. The caller must check them. */
    @Internal
    default CompletableFuture<LogInfo> createOrFind(final String name, final LogOptions options)
    {
        return createIfAbsent(name, options);
    }

    /**
     * Changes the options of a log. New retention settings take effect within a second. If the number of replicas or
     * the chosen leader changes, the cluster moves replicas in the background.
     * <pre>{@code
     * logs.alter("orders", options -> options.withRetentionAge(Duration.ofDays(7))).join();
     * }</pre>
     *
     * @param name   the log's name.
     * @param change derives the new options from the current ones, and must not block. It is called again if another
     *     client changes them first. It must not change the state machine. If the log has a state machine, it must not
     *     change the properties either.
     * @return a future with the changed log. It fails with {@link io.synod.failure.Reason#NO_SUCH_LOG} if there is no
     *         such log, and with {@link IllegalArgumentException} for a change that is not allowed.
     */
    CompletableFuture<LogInfo> alter(String name, UnaryOperator<LogOptions> change);

    /**
     * Asks the running members for the state of their replicas of a log, to prepare a {@linkplain #recover recovery}.
     * The log is not changed. This needs the right {@code administer}.
     *
     * @param name the log's name.
     * @return a future that fails with {@link io.synod.failure.Reason#NO_SUCH_LOG} if there is no such log.
     */
    CompletableFuture<LogSurvivors> findSurvivors(String name);

    /**
     * Recovers a log that has lost its majority, using the data of one surviving replica. <b>Acknowledged commands that
     * this replica lacks are lost, and their sequences are used again.</b> The log keeps its id, and gets new replicas
     * on running members. As after a restore, open appenders, subscriptions and other handles fail with {@link
     * io.synod.failure.Reason#CLUSTER_REPLACED}, and state machines get {@link ReplicatedStateMachine#onRestored}. It
     * is safe to repeat this call after any failure.
     *
     * @param name     the log's name.
     * @param survivor the member whose replica continues, usually the {@linkplain LogSurvivors#best best} one.
     * @return a future that completes when the log has a leader. If the survivor goes down, the future keeps waiting.
     *     It fails with {@link io.synod.failure.Reason#MISUSE} if the log has a majority or the member has no readable
     *     replica, and with {@link io.synod.failure.Reason#UNSUPPORTED} if the log sends messages to other logs.
     */
    CompletableFuture<LogInfo> recover(String name, int survivor);

    /**
     * Drops a log and deletes its data on every node. A node that is down deletes its replica when it returns. The name
     * can be used again at once, for a new log with another id.
     *
     * @param name the log's name.
     * @return a future that fails with {@link io.synod.failure.Reason#NO_SUCH_LOG} if there is no such log.
     */
    CompletableFuture<Void> drop(String name);

    /**
     * Looks up a log. The result reflects every creation and drop that completed before the call.
     *
     * @param name the log's name.
     * @return a future with an empty result if there is no such log.
     */
    CompletableFuture<Optional<LogInfo>> find(String name);

    /**
     * Lists logs in the order of their names. A long list is read in several pages, so it may or may not include logs
     * that are created or dropped meanwhile.
     *
     * @param prefix the start of the names to list; empty for all logs that the caller's credentials grant access to.
     * @return a future with an unmodifiable list.
     */
    CompletableFuture<List<LogInfo>> list(String prefix);

    /**
     * Asks each replica of a log for its role, size and sequences. The log need not have a leader. If the catalog of
     * logs has no leader, the call still succeeds, after a delay of four seconds. A replica that does not respond
     * within a few seconds is listed as not responding.
     *
     * @param name the log's name.
     * @return a future that fails with {@link io.synod.failure.Reason#NO_SUCH_LOG} if there is no such log.
     */
    default CompletableFuture<LogDescription> describe(final String name)
    {
        return describeAll(name).thenApply(all -> all.stream().filter(log -> log.info().name().equals(name))
            .findFirst().orElseThrow(() -> new SynodException(Reason.NO_SUCH_LOG, "there is no log '" + name + "'")));
    }

    /**
     * Describes many logs at once, like {@link #describe}, in the order of their names. This wakes idle logs.
     *
     * @param prefix the start of the names, such as {@code "orders/"} for the logs of a topic.
     * @return a future with an unmodifiable list. In a simulation it fails with
     *         {@link io.synod.failure.Reason#UNSUPPORTED}.
     */
    CompletableFuture<List<LogDescription>> describeAll(String prefix);

    /** Returns the virtual time if these are the logs of a simulation, where no call may block; otherwise empty. */
    @Internal
    default Optional<NanoClock> simulatedClock()
    {
        return Optional.empty();
    }
}

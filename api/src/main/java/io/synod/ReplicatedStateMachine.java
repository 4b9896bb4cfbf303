// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.ObjLongConsumer;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongLongConsumer;

import io.synod.annotation.Internal;
import io.synod.support.NamedPart;

/**
 * Application state that is replicated through the log. Every member applies every command to its own instance, in log
 * order, and all instances must reach the same state.
 * <p>
 * <b>Determinism.</b> The state must depend only on the commands and on replicated time, never on clocks, random
 * numbers, threads or the host.
 * <p>
 * <b>Errors.</b> Do not throw for a malformed or forbidden command; reply with an application-level error instead. An
 * exception stops the member with a {@link StateMachineFault}. All members apply the same command, so they all stop,
 * and stop again at every restart.
 * <p>
 * <b>Threads.</b> One thread makes all calls, except that a second one may apply {@linkplain #isShort quick commands}.
 * The two threads never run concurrently. Only the methods of a {@link Snapshot} run in parallel with them.
 * <p>
 * <b>Snapshots.</b> Implement {@link #snapshot} and {@link #restore}, and let the member {@linkplain #needsTrialRestore
 * try them}. Otherwise the entire log is retained, and every restart replays it.
 */
public interface ReplicatedStateMachine
{
    /**
     * Called once at each startup, before any snapshot is restored. A snapshot replaces all timers, so schedule a timer
     * here only if every version of the state machine has done so. Otherwise {@link Timers#schedule} throws.
     *
     * @param timers schedules timers; keep it for later use.
     */
    default void onStart(final Timers timers)
    {
        // Machines without timers need not implement this.
    }

    /**
     * Applies the next command. Must not throw.
     *
     * @param command valid only during the call.
     * @param reply   returns a result to the client; valid only during the call. A client that used
     *                {@link OrderedLog#submit} gets the result even after a failover, because every member retains it
     *                until it is delivered. A client that only appended the command may miss it after a leader change.
     */
    void onCommand(Command command, Reply reply);

    /**
     * Returns whether {@link #onCommand} and {@link #digest} take only a few microseconds for this command, in any
     * state, and produce a small result. A lightly loaded member applies such commands directly on its replica thread,
     * which runs the consensus protocol. That saves a thread handoff. If such a command blocks or is slow after all,
     * the member stops sending heartbeats, and its peers may elect a new leader. In a named log, an application's
     * commands never run on the replica thread, because all logs share that thread.
     * <p>
     * This method also runs on the replica thread, possibly before earlier commands are applied, and must have no side
     * effects. If it throws, the command is not short.
     *
     * @param command valid only during the call.
     * @return false by default, which keeps the command off the replica thread.
     */
    default boolean isShort(final Command command)
    {
        return false;
    }

    /**
     * Returns the limit that keeps the state within the members' heaps. Without one, members stop when the state
     * outgrows the heap. It also checks the rights of clients, so a wrapper must return its state machine's limit.
     *
     * @return the same object on every call; null, the default, for no limit.
     */
    default StateLimit limit()
    {
        return null;
    }

    /**
     * Called when a timer is due, between the same two commands on every member. Must not throw.
     *
     * @param timerId the id passed to {@link Timers#schedule}.
     * @param timeNs  replicated time, at or after the deadline.
     */
    default void onTimer(final long timerId, final long timeNs)
    {
        // Machines without timers need not implement this.
    }

    /**
     * Called instead of {@link #onTimer} for a timer that an operator has skipped. It must run none of the
     * application's code, and change no other replicated state.
     *
     * @return whether this state machine has removed the timer from its own state.
     */
    @Internal
    default boolean onTimerSkipped(final long timerId)
    {
        return false;
    }

    /**
     * Called when the cluster has been restored from a backup. Commands after the backup are lost, so numbers that
     * clients have already seen could be issued again. A state machine that issues versions or fencing tokens should
     * skip ahead here.
     * <p>
     * Every member calls this right after the backup's last command, and again whenever the log is replayed. Must not
     * throw.
     *
     * @param timeNs the replicated time of the restore. It increases with each restore, unless clocks were set back.
     */
    default void onRestored(final long timeNs)
    {
        // Machines that issue no versions or fencing tokens need not implement this.
    }

    /**
     * Serves an {@link OrderedLog#query}. Must have no side effects: it runs on only one member, and may be repeated
     * there or on another member. If it throws, the client's query fails and the member keeps running.
     *
     * @param query valid only during the call.
     * @param reply accepts the result; valid only during the call. Without a reply, the result is empty.
     */
    default void onQuery(final Query query, final Reply reply)
    {
        throw new UnsupportedOperationException(getClass().getName() + " does not support queries: implement onQuery");
    }

    /**
     * Returns tables for the member's status page, such as the locks that are held. It is called at most once a second,
     * and only while the page is open. It must have no side effects, and must be quick for any size of state, because
     * it delays commands. If it throws, the status page shows the error and the member keeps running.
     *
     * @return an empty list by default.
     */
    default List<StateTable> tables()
    {
        return List.of();
    }

    /**
     * Returns a checksum of the state: equal for equal states, and almost certainly different otherwise. Members
     * compare their digests, and a member that differs from the majority stops. This is called after every command, and
     * at other times between commands, so maintain the value incrementally.
     * <p>
     * If a class does not implement this method, members compare its responses to commands instead.
     *
     * @return any number; a constant disables the comparison.
     */
    default long digest()
    {
        return 0;
    }

    /**
     * Returns whether the state machine that a command is for does not implement {@link #digest}.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default boolean lacksDigest(final Command command)
    {
        return MissingDigests.BY_CLASS.get(getClass());
    }

    /**
     * Passes the key and the digest of each state machine that this one runs; the unnamed one has the key 0. Members
     * ignore a part that one of them lacks, so that a rolling restart can add or remove it.
     */
    @Internal
    default void digestParts(final LongLongConsumer parts)
    {
        parts.accept(0, digest());
    }

    /**
     * Passes each state machine that this one runs, with its key as in {@link #digestParts}. A state machine that is
     * not {@link Versioned} is passed as null. It has no side effects, and may precede {@link #onStart}.
     */
    @Internal
    default void versionParts(final ObjLongConsumer<Versioned> parts)
    {
        parts.accept(this instanceof final Versioned versioned ? versioned : null, 0);
    }

    /**
     * Passes each state machine that this one runs and that contains no others, with its key as in {@link
     * #versionParts}.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default void leafParts(final ObjLongConsumer<ReplicatedStateMachine> parts)
    {
        parts.accept(this, 0);
    }

    /**
     * Returns the one of the {@link #leafParts} that a command is for; this state machine if there is none.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default ReplicatedStateMachine leafOf(final Command command)
    {
        return this;
    }

    /**
     * Returns the named state machines that this one runs or has removed, without those that are nested in them. It has
     * no side effects, and may precede {@link #onStart}.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default List<NamedPart> namedParts()
    {
        return List.of();
    }

    /**
     * Captures the current state, between two commands. Synod writes it to a file on another thread while commands
     * continue. This method must not change the state. If it throws, this snapshot is skipped and the member keeps
     * running.
     * <p>
     * A small state can simply be copied:
     * <pre>{@code
     * public Snapshot snapshot()
     * {
     *     byte[] copy = toBytes();
     *     return out -> out.write(copy);
     * }
     * }</pre>
     * No commands are applied during this call, so do not copy a large state here. Either use persistent (immutable)
     * collections and return the current version, or copy each part on its first write until {@link Snapshot#close} is
     * called.
     *
     * @return null, the default, if snapshots are not supported. The entire log is then retained, and replayed at every
     *         restart.
     */
    default Snapshot snapshot()
    {
        return null;
    }

    /**
     * Replaces the entire state with one that a {@link Snapshot} wrote on any member. It is called after {@link
     * #onStart} and before the first command after the snapshot. Do not assume that the state is empty: this method is
     * called again if this member lags so far that it needs a peer's snapshot, or if an earlier call threw.
     * <p>
     * Afterward, the state machine must behave exactly like the one that wrote the snapshot, with the same
     * {@link #digest}. Timers need not be in the snapshot; Synod restores them after this method returns.
     * <p>
     * Later versions of your state machine must read the snapshots of earlier ones; see {@link Versioned}.
     *
     * @param in a buffered stream that ends with the snapshot. It must be read to the end, and need not be closed.
     * @throws IOException if the snapshot cannot be read. After any exception, the member tries another snapshot or
     *         stops.
     */
    default void restore(final InputStream in) throws IOException
    {
        throw new UnsupportedOperationException(getClass().getName() +
            " must implement restore(InputStream), because it implements snapshot()");
    }

    /**
     * Returns whether a member may use a snapshot only after it has restored it into a spare instance. The member gets
     * that instance from {@code NodeBuilder.stateMachineFactory}, or from a kind that {@link MachineKind#allowsTrial}.
     * Without one, it discards the snapshot, retains the entire log, and raises an alarm.
     * <p>
     * Return false only if there can be no second instance, and you have tested the snapshots yourself. The log is then
     * deleted up to them, so a snapshot that does not restore loses the state. A state machine that wraps another one
     * can return that one's value. The thread that writes snapshots calls this method.
     *
     * @return true by default.
     */
    default boolean needsTrialRestore()
    {
        return true;
    }

    /** The state between two commands, ready to be written to a file. */
    @FunctionalInterface
    interface Snapshot extends AutoCloseable
    {
        /**
         * Writes the state in a form that {@link ReplicatedStateMachine#restore} can read. It is called once, on
         * another thread, while commands are being applied. Equal states should produce equal bytes. If it throws, the
         * snapshot is discarded and the member keeps running.
         *
         * @param out a buffered stream that need not be closed. Flush any stream that you wrap around it.
         * @throws IOException if {@code out} throws it.
         */
        void writeTo(OutputStream out) throws IOException;

        /**
         * Returns whether this snapshot is unaffected by later commands.
         *
         * @return false if it reads live state. No commands are then applied until {@link #writeTo} returns.
         */
        default boolean isFrozen()
        {
            return true;
        }

        /** Called once on the snapshot thread: after {@link #writeTo} has returned or thrown, or instead of it. */
        @Override
        default void close()
        {
            // Snapshots without resources need not implement this.
        }
    }

    /** A command in the log. */
    interface Command
    {
        /** Returns the command's position in the log, starting at 1. */
        long sequence();

        /** Returns replicated time in nanoseconds since the Unix epoch. It never decreases. */
        long timeNs();

        /** Returns the id of the session that appended the command. */
        long sessionId();

        /**
         * Returns a buffer that contains the command from {@link #offset} to its end. Reading past the end, or after
         * the call has returned, throws {@link IndexOutOfBoundsException}, unless
         * {@code -Dagrona.disable.bounds.checks=true} is set.
         *
         * @return a buffer that is valid only during the call.
         */
        DirectBuffer buffer();

        int offset();

        int length();
    }

    /** A read-only query of the state. */
    interface Query
    {
        /**
         * Defers the query if there is nothing to report yet. It runs again when the state has changed, so a client can
         * long-poll for changes.
         *
         * @return true if the query was deferred, in which case you must not reply; false if it has waited long enough,
         *         in which case you should reply with the current state.
         */
        default boolean waitForChange()
        {
            return false;
        }

        /** The maximum length of a query in bytes: 16 KiB. */
        int MAX_LENGTH = 16 << 10;

        /** Returns the sequence of the last command applied to the state, or 0 if there is none. */
        long sequence();

        /** Returns the state's replicated time in nanoseconds since the Unix epoch. */
        long timeNs();

        /** Returns a buffer that ends with the query, like {@link Command#buffer}. It is valid only during the call. */
        DirectBuffer buffer();

        int offset();

        int length();
    }

    /** Returns the result of a command or query to the client. */
    @FunctionalInterface
    interface Reply
    {
        /**
         * Sets the result of the current command or query. May be called at most once for each.
         *
         * @param buffer contains the result, which is copied before the call returns.
         * @param offset where the result starts in the buffer.
         * @param length from 0 to {@link #MAX_LENGTH}. A longer result fails the client's request, although a command
         *               is still applied.
         * @throws IllegalStateException if no command or query is running, or it already has a result.
         */
        void reply(DirectBuffer buffer, int offset, int length);

        /** The maximum length of a result in bytes: 1 MiB, the same as the default limit for commands. */
        int MAX_LENGTH = 1 << 20;
    }

    /**
     * Timers in replicated time. They are part of the replicated state, so both methods throw {@link
     * IllegalStateException} in a query, and wherever else only one member would call them.
     */
    interface Timers
    {
        /**
         * Schedules a call to {@link #onTimer}. If a timer with this id exists, its deadline is replaced.
         *
         * @param timerId    any number that the state machine chooses.
         * @param deadlineNs replicated time in nanoseconds since the Unix epoch.
         */
        void schedule(long timerId, long deadlineNs);

        /** Cancels a timer. Does nothing if there is no timer with this id. */
        void cancel(long timerId);

        /**
         * Tells the member, during {@link #onStart}, that a wrapper hides a limit which checks the rights of clients.
         * Only the timers reach a wrapped state machine.
         *
         * @hidden
         */
        @SuppressWarnings("InvalidBlockTag")
        @Internal
        default void onLimitHidden()
        {
            // Only a member has clients with rights.
        }
    }
}

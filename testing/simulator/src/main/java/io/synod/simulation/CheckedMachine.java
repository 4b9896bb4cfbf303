// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.Versioned;

/**
 * Wraps a member's state machine, from the member's start until it crashes. Compares the machine's behaviour with the
 * expected behaviour ({@link Reference}) at the same position in the log. Each snapshot is prefixed with its position.
 */
final class CheckedMachine<M extends ReplicatedStateMachine> implements ReplicatedStateMachine
{
    private final int memberId;
    private final M machine;
    /** Whether this is the code that an upgrade replaces. */
    private final boolean isOld;
    private final Judge<M> judge;
    /** The active versions as the member has announced them, for a restore. */
    private final Map<Long, Integer> activeVersions = new TreeMap<>();
    private MachineInstance<M> instance;
    /** How many commands and timers have been applied. */
    private int index;
    private int restoredAt;
    /** Whether a snapshot is being written. A copy-on-write machine may assume that only one is written at a time. */
    private boolean isWriting;

    CheckedMachine(final int memberId, final M machine, final boolean isOld, final Judge<M> judge)
    {
        this.memberId = memberId;
        this.machine = machine;
        this.isOld = isOld;
        this.judge = judge;
    }

    @Override
    public void onStart(final Timers timers)
    {
        instance = new MachineInstance<>(machine, timers);
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        apply(Event.of(command), reply);
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        apply(Event.ofTimer(timerId, timeNs), null);
    }

    @Override
    public void onRestored(final long timeNs)
    {
        apply(Event.ofRestored(timeNs), null);
    }

    @Override
    public void versionParts(final ObjLongConsumer<Versioned> parts)
    {
        final Map<Long, Versioned> byKey = new TreeMap<>();
        // A part that the new code has removed stays listed, so that all members count the same events.
        judge.reference(true).machine().versionParts((code, key) -> byKey.put(key, code));
        machine.versionParts((code, key) -> byKey.put(key, code));
        byKey.forEach((key, code) -> parts.accept(code == null ? null : new Part(key, code), key));
    }

    /** Turns a whole activation into one event. */
    private final class Part implements Versioned
    {
        private final long key;
        private final Versioned code;

        private Part(final long key, final Versioned code)
        {
            this.key = key;
            this.code = code;
        }

        @Override
        public int version()
        {
            return code.version();
        }

        @Override
        public byte[] schema()
        {
            return code.schema();
        }

        @Override
        public void onActivation(final int version, final byte[] schema, final long timeNs)
        {
            apply(Event.ofActivation(key, version, schema, timeNs), null);
        }

        @Override
        public void onVersion(final int version)
        {
            activeVersions.put(key, version);
        }
    }

    private void apply(final Event event, final Reply reply)
    {
        try
        {
            final Outcome expected = judge.expected(index, event, isOld);
            final Outcome outcome = instance.apply(event, reply, expected.snapshot() != null && !isWriting);
            judge.tell(() -> "member " + memberId + " applies " + judge.describe(event, index) +
                (event.isCommand() ? ", answers " + Texts.ofAnswer(outcome.answer()) : ""));
            final String difference = expected.differenceFrom(outcome, "others", "member " + memberId);
            if (difference != null)
            {
                throw restoredAt == 0 ? new Failure(Reference.NOT_DETERMINISTIC, difference, null) :
                    judge.reference(isOld).restoredDiffers(difference, restoredAt);
            }
            judge.checkInvariants(machine, isOld);
            index++;
        }
        catch (final Throwable thrown)
        {
            throw judge.fail(memberId, judge.describe(event, index), thrown);
        }
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        final ByteBuffer bytes = MachineInstance.copy(query.buffer(), query.offset(), query.length());
        final QueryOutcome reaction;
        try
        {
            reaction = instance.ask(query);
            if (!isWriting)
            {
                judge.reference(isOld).checkUnchanged(index, instance);
            }
            judge.reference(isOld).check(index, query, bytes, reaction);
            judge.checkOtherCode(index, query, reaction, isOld);
            judge.clients.onQueryAnswered(bytes, query.sequence(), reaction.answer());
        }
        catch (final Throwable thrown)
        {
            throw judge.fail(memberId, "query " + Texts.ofBytes(bytes, 0), thrown);
        }
        if (reaction.thrown() != null)
        {
            throw reaction.thrown();
        }
        if (!reaction.isLater())
        {
            reply.reply(new UnsafeBuffer(reaction.answer()), 0, reaction.answer().limit());
        }
    }

    @Override
    public StateLimit limit()
    {
        return machine.limit() == null ? null : new WatchedLimit(machine.limit(), judge.clients::onRefusal);
    }

    @Override
    public long digest()
    {
        return machine.digest();
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        try
        {
            final Snapshot snapshot = machine.snapshot();
            isWriting = snapshot != null;
            return snapshot == null ? null : new Written(snapshot, index);
        }
        catch (final Throwable thrown)
        {
            throw judge.fail(memberId, "a snapshot", thrown);
        }
    }

    /** A snapshot that is written only after later commands have been applied, as on a real node. */
    private final class Written implements Snapshot
    {
        private final Snapshot snapshot;
        private final int at;

        private Written(final Snapshot snapshot, final int at)
        {
            this.snapshot = snapshot;
            this.at = at;
        }

        @Override
        public void writeTo(final OutputStream out) throws IOException
        {
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try
            {
                snapshot.writeTo(bytes);
                final ByteBuffer known = judge.reference(isOld).state(at).snapshot();
                if (known != null && !known.equals(ByteBuffer.wrap(bytes.toByteArray())))
                {
                    throw new Failure("a snapshot reflects later commands, or is not written deterministically",
                        "; it was taken " + judge.reference(isOld).describePosition(at) + " and written " +
                            judge.reference(isOld).describePosition(index), null);
                }
            }
            catch (final Throwable thrown)
            {
                throw judge.fail(memberId, "a snapshot", thrown);
            }
            final DataOutputStream data = new DataOutputStream(out);
            data.writeInt(at);
            bytes.writeTo(data);
            data.flush();
        }

        @Override
        public boolean isFrozen()
        {
            return snapshot.isFrozen();
        }

        @Override
        public void close()
        {
            isWriting = false;
            snapshot.close();
        }
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final int at = new DataInputStream(in).readInt();
        final ByteBuffer bytes = ByteBuffer.wrap(in.readAllBytes());
        judge.tell(() -> "member " + memberId + " resumes from a snapshot taken " +
            judge.reference(isOld).describePosition(at));
        try
        {
            instance.restore(bytes, activeVersions);
        }
        catch (final Throwable thrown)
        {
            throw judge.fail(memberId, "a snapshot", thrown);
        }
        index = at;
        restoredAt = at;
    }
}

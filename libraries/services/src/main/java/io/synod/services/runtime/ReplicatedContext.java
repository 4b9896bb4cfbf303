// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.synod.Caller;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.calls.CodecException;
import io.synod.services.events.Blocks;
import io.synod.services.events.EventBuffer;
import io.synod.services.events.EventQuery;
import io.synod.services.json.JsonOutput;
import io.synod.services.json.Schema;

/**
 * The replicated state that Synod keeps for a service besides its fields. It has the methods of {@code ServiceContext},
 * so that the subclass from {@link Binding#newContext} only has to name that interface.
 */
public abstract class ReplicatedContext
{
    private static final long DEFAULT_EVENT_BYTES = 16 << 20;
    private static final byte[] TO_ALL = {};
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** What the service is doing. */
    enum Phase
    {
        IDLE, READING, CHANGING
    }

    final Binding binding;
    final DigestChain digest = new DigestChain();
    final EventBuffer events = new EventBuffer(DEFAULT_EVENT_BYTES);
    final NamedTimers timers = new NamedTimers(0);
    final KeyedOutcomes outcomes = new KeyedOutcomes();
    final StateQuota quota = new StateQuota();
    final Presences presences;

    /** The active version, and its encoding. While the version is 0, the encoding is that of this code. */
    volatile int version;
    volatile Encoding encoding;
    long lastSequence;
    /** How often this instance has entered {@link Phase#CHANGING}. It is not replicated. */
    long steps;

    /** The value of {@link CodeWatch#ELEMENT} for the active version; null if its activation has none. */
    String activatedCode;

    private final JsonOutput output = new JsonOutput();
    private Phase phase = Phase.IDLE;
    private long timeNs;

    /** Whether the current method may ask for its caller, which is null if the client has no name. */
    private boolean isCallerKnown;
    private Caller caller;

    /** Increases with each random generator and each id that the service takes. */
    private long generators;
    private Random random;

    protected ReplicatedContext(final Binding binding, final Consumer<String> onPresenceEnded)
    {
        this.binding = binding;
        presences = new Presences(onPresenceEnded);
    }

    /**
     * Whether the active version has format 2. Until then, responses, digests and snapshots must be those of format 1.
     * Only an activation or a restore changes this.
     */
    boolean isFormat2()
    {
        return version > 0 && encoding.isFormat2;
    }

    /** Whether a version of format 1 is active. Any thread may ask. */
    boolean isFormat1()
    {
        return version > 0 && !isFormat2();
    }

    /** Keeps what an activation or a snapshot records about the code, and returns the rest of its schema. */
    Schema takeActivatedCode(final Schema stored)
    {
        activatedCode = stored.elements().get(CodeWatch.ELEMENT);
        return stored.without(CodeWatch.ELEMENT::equals);
    }

    /** The schema of the active version, as a snapshot stores it. */
    Schema storedSchema()
    {
        return activatedCode == null ? encoding.schema : encoding.schema.with(CodeWatch.ELEMENT, activatedCode);
    }

    /** The approximate heap usage of the events and the idempotency keys. */
    long heapBytes()
    {
        return events.bytes() + outcomes.bytes();
    }

    void enter(final Phase newPhase, final long newTimeNs)
    {
        phase = newPhase;
        steps += newPhase == Phase.CHANGING ? 1 : 0;
        timeNs = newTimeNs;
        random = null;
        isCallerKnown = false;
    }

    void revealCaller(final Caller verified)
    {
        isCallerKnown = true;
        caller = verified;
    }

    void exit()
    {
        phase = Phase.IDLE;
    }

    private void require(final Phase least, final String method)
    {
        if (phase.compareTo(least) < 0)
        {
            throw new SynodException(Reason.MISUSE, "context." + method + " cannot be called " +
                (phase == Phase.IDLE ? "in a constructor or on another thread" : "in a query") +
                ", because the other members would not do the same: call it in a command, or in onUpgrade");
        }
    }

    public Instant now()
    {
        require(Phase.READING, "now");
        return Instant.ofEpochSecond(0, timeNs);
    }

    public long sequence()
    {
        return lastSequence;
    }

    public long newId()
    {
        require(Phase.CHANGING, "newId");
        // The time carries ids past those that a restore has lost. Microseconds fit a JavaScript number.
        generators = Math.max(generators + 1, TimeUnit.NANOSECONDS.toMicros(timeNs));
        return generators;
    }

    public Optional<Caller> caller()
    {
        require(Phase.READING, "caller");
        if (!isCallerKnown)
        {
            throw new SynodException(Reason.MISUSE, "context.caller needs a command or query that has @ChecksCaller " +
                "in the active version: annotate the interface's method, and check context.version()");
        }
        return Optional.ofNullable(caller);
    }

    public int version()
    {
        return version;
    }

    public Random random()
    {
        require(Phase.CHANGING, "random");
        if (random == null)
        {
            // The algorithms of Random are specified, unlike those of newer generators.
            random = new Random(DigestChain.mix(DigestChain.mix(timeNs) + generators++));
        }
        return random;
    }

    public void emit(final String key, final Object event)
    {
        add(EventQuery.keyBytes(key), event);
    }

    public void broadcast(final Object event)
    {
        add(TO_ALL, event);
    }

    private void add(final byte[] key, final Object event)
    {
        require(Phase.CHANGING, "emit");
        final byte[] json;
        try
        {
            encoding.writeEvent(event, output.begin());
            json = output.endAndCopy();
        }
        catch (final IOException ex)
        {
            throw new IllegalArgumentException("the event cannot be encoded" +
                (ex instanceof CodecException ? ": " + ex.getMessage() : ""), ex);
        }
        if (json.length > EventBuffer.MAX_EVENT_LENGTH)
        {
            throw new IllegalArgumentException("an event has " + json.length + " bytes, but may have only " +
                EventBuffer.MAX_EVENT_LENGTH + ": emit an id instead, and let the listener query the rest");
        }
        events.add(key, json, timeNs);
        digest.add(key, key.length);
        digest.add(json, json.length);
    }

    public void schedule(final String name, final Instant deadline, final Object payload)
    {
        require(Phase.CHANGING, "schedule");
        Objects.requireNonNull(name, "name must not be null");
        final long seconds = Math.max(0, Math.min(deadline.getEpochSecond(), Long.MAX_VALUE / NANOS_PER_SECOND - 1));
        // A timer that is due at once, and that its callback schedules again, would block the member forever.
        final long deadlineNs = Math.max(seconds * NANOS_PER_SECOND + deadline.getNano(), timeNs + 1);
        try
        {
            final byte[] bytes = encoding.writeTimer(payload);
            timers.schedule(name, deadlineNs, bytes);
            digest.add(deadlineNs + name.hashCode());
            digest.add(bytes, bytes.length);
        }
        catch (final IOException ex)
        {
            throw new IllegalArgumentException("the timer's payload cannot be encoded", ex);
        }
    }

    public void cancel(final String name)
    {
        require(Phase.CHANGING, "cancel");
        if (timers.cancel(name))
        {
            digest.add(name.hashCode());
        }
    }

    public boolean isPresent(final String name)
    {
        return presences.has(name);
    }

    /** Returns a context for another thread, with all that a service can read while it restores a snapshot. */
    ReplicatedContext copy() throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        presences.writeTo(new DataOutputStream(bytes));
        final ReplicatedContext copy = binding.newContext(name -> {});
        copy.version = version;
        copy.lastSequence = lastSequence;
        copy.presences.restore(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        return copy;
    }

    /** Writes all but the encoding and the events. */
    void writeTo(final DataOutputStream out) throws IOException
    {
        out.writeLong(lastSequence);
        out.writeLong(generators);
        digest.writeTo(out);
        timers.writeTo(out);
        presences.writeTo(out);
        if (isFormat2())
        {
            outcomes.writeTo(out);
            quota.writeTo(out);
        }
    }

    void restore(final DataInputStream in) throws IOException
    {
        lastSequence = in.readLong();
        generators = in.readLong();
        digest.restore(in);
        timers.restore(in);
        presences.restore(in);
        outcomes.clear();
        if (isFormat2())
        {
            outcomes.restore(in);
        }
        quota.restore(isFormat2() ? Blocks.read(in) : new byte[0]);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32C;

import org.agrona.LangUtil;

import io.synod.ReplicatedStateMachine;
import io.synod.Versioned;
import io.synod.support.Buffers;

/** Wraps the state machine of a {@link Replay}, and reports what each call has done as a {@link ReplayStep}. */
final class ReplayedMachine implements ReplicatedStateMachine
{
    private static final int SHOWN_BYTES = 32;
    private static final String NONE = "none";

    @FunctionalInterface
    interface Steps
    {
        void accept(ReplayStep step) throws IOException;
    }

    private final ReplicatedStateMachine machine;
    private final Steps steps;
    private final Map<Long, String> changedTimers = new TreeMap<>();
    private String current = "the start";
    private String result = NONE;
    private long sequence;
    private long commands;
    private long wholeDigest;

    /** What {@link #steps} has thrown. The applier would report it as a fault of the state machine. */
    private Throwable failure;

    ReplayedMachine(final ReplicatedStateMachine machine, final Steps steps)
    {
        this.machine = machine;
        this.steps = steps;
    }

    /** Names the call that is running, or has run last. */
    String current()
    {
        return current;
    }

    void throwFailure()
    {
        if (failure != null)
        {
            LangUtil.rethrowUnchecked(failure);
        }
    }

    /** Reports the final state, and returns the number of commands. */
    long finish()
    {
        current = "the end of the log";
        report("", wholeDigest());
        return commands;
    }

    private void report(final String input, final long digest)
    {
        final String timers = changedTimers.isEmpty() ? NONE : String.join(", ", changedTimers.values());
        try
        {
            steps.accept(new ReplayStep(current, input, result, timers, Long.toString(digest)));
        }
        catch (final IOException | AssertionError ex)
        {
            failure = ex;
            throwFailure();
        }
        changedTimers.clear();
        result = NONE;
    }

    /** Unlike {@code digest()}, this covers all parts of a composite state machine. An unused part adds nothing. */
    private long wholeDigest()
    {
        wholeDigest = 0;
        machine.digestParts((key, digest) -> wholeDigest += digest * (2 * key + 1));
        return wholeDigest;
    }

    private String after()
    {
        return commands == 0 ? " before the first replayed command" : " after command " + sequence;
    }

    @Override
    public void onStart(final Timers timers)
    {
        machine.onStart(new Timers()
        {
            @Override
            public void schedule(final long timerId, final long deadlineNs)
            {
                timers.schedule(timerId, deadlineNs);
                changedTimers.put(timerId, timerId + " at " + deadlineNs);
            }

            @Override
            public void cancel(final long timerId)
            {
                timers.cancel(timerId);
                changedTimers.put(timerId, timerId + " cancelled");
            }
        });
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        sequence = command.sequence();
        commands++;
        current = "command " + sequence;
        final String input = checksum(Buffers.copy(command.buffer(), command.offset(), command.length()));
        machine.onCommand(command, (buffer, offset, length) ->
        {
            reply.reply(buffer, offset, length);
            result = length == 0 ? NONE : describe(Buffers.copy(buffer, offset, length));
        });
        report(input, machine.digest());
    }

    private static String describe(final byte[] bytes)
    {
        final int shown = Math.min(SHOWN_BYTES, bytes.length);
        final String text = new String(bytes, 0, shown, StandardCharsets.ISO_8859_1);
        final boolean isPrintable = text.chars().allMatch(c -> c >= ' ' && c <= '~');
        return (isPrintable ? '"' + text + '"' : '[' + HexFormat.ofDelimiter(" ").formatHex(bytes, 0, shown) + ']') +
            (shown < bytes.length ? " ... " + checksum(bytes) : "");
    }

    private static String checksum(final byte[] bytes)
    {
        final CRC32C crc = new CRC32C();
        crc.update(bytes);
        return "(" + bytes.length + " bytes, checksum " + Long.toHexString(crc.getValue()) + ")";
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        current = "timer " + timerId + after();
        machine.onTimer(timerId, timeNs);
        report("at " + timeNs, machine.digest());
    }

    @Override
    public boolean onTimerSkipped(final long timerId)
    {
        return machine.onTimerSkipped(timerId);
    }

    @Override
    public void onRestored(final long timeNs)
    {
        current = "the restore from a backup" + after();
        machine.onRestored(timeNs);
        report("at " + timeNs, wholeDigest());
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        current = "the restore of the snapshot";
        machine.restore(in);
        // The snapshot's timers replace those of onStart and restore.
        changedTimers.clear();
        report("", wholeDigest());
    }

    @Override
    public void versionParts(final ObjLongConsumer<Versioned> parts)
    {
        machine.versionParts((code, key) -> parts.accept(code == null ? null : new Part(code), key));
    }

    private final class Part implements Versioned
    {
        private final Versioned code;
        private int activated;

        private Part(final Versioned code)
        {
            this.code = code;
        }

        @Override
        public int version()
        {
            return code.version();
        }

        @Override
        public void onActivation(final int version, final byte[] schema, final long timeNs)
        {
            activated = version;
            current = "the activation of version " + version + after();
            code.onActivation(version, schema, timeNs);
        }

        @Override
        public void onVersion(final int version)
        {
            code.onVersion(version);
        }

        @Override
        public void onUpgrade(final int version)
        {
            code.onUpgrade(version);
            if (version == activated)
            {
                report("", wholeDigest());
            }
        }
    }
}

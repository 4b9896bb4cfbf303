// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** How a node treats a named log according to its kind, which it knows by no name. */
@Tag("slow")
@Tag("once")
final class MachineKindsTest
{
    private static final LogOptions OPTIONS = LogOptions.defaults().withSnapshotInterval(1 << 20);
    private static final byte[] COMMAND = new byte[16 << 10];

    @TempDir
    private Path directory;

    private record Kind(String name, boolean keepsCommands) implements MachineKind
    {
        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new Stateless();
        }
    }

    private record ReadKind(String name) implements MachineKind
    {
        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new Stateless();
        }

        @Override
        public CommandHandler reader(final OrderedLog log, final CommandHandler handler)
        {
            return handler;
        }
    }

    private static final class Stateless implements ReplicatedStateMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // Only the snapshots matter.
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public Snapshot snapshot()
        {
            return out -> out.write(0);
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            assertEquals(0, in.read());
        }
    }

    private SynodNode start(final Kind first, final MachineKind second)
    {
        return SynodNode.builder(0, TestCluster.membersOn(TestCluster.freePorts(1)), directory)
            .option("durability", "WRITTEN").option("segmentLength", "4m").namedLogs().machineKind(first)
            .machineKind(second).start();
    }

    private static OrderedLog create(final SynodNode node, final String kind)
    {
        node.logs().create(kind, OPTIONS.withMachine(kind)).join();
        return node.logs().logAsync(kind).join();
    }

    private static long firstSequence(final SynodNode node, final OrderedLog log)
    {
        return node.localMember().replica(log.logId()).orElseThrow().firstSequence();
    }

    @Test
    void snapshotsTruncateALogUnlessItsKindKeepsCommands()
    {
        try (SynodNode node = start(new Kind("kept", true), new Kind("truncated", false)))
        {
            final OrderedLog kept = create(node, "kept");
            final OrderedLog truncated = create(node, "truncated");
            // The kept log gets twice as much, and so would be truncated first.
            while (firstSequence(node, truncated) == 1)
            {
                CompletableFuture.allOf(Stream.of(kept, kept, truncated)
                    .flatMap(log -> IntStream.range(0, 16).mapToObj(i -> log.appendAsync(COMMAND)))
                    .toArray(CompletableFuture[]::new)).join();
            }
            assertEquals(1, firstSequence(node, kept));
        }
    }

    @Test
    void aSubscriberIsWarnedOnceIfItsClassPathLacksTheKind()
    {
        final List<String> warnings = new CopyOnWriteArrayList<>();
        final Logger logger = Logger.getLogger("io.synod");
        final Handler handler = new Handler()
        {
            @Override
            public void publish(final LogRecord line)
            {
                warnings.add(String.valueOf(line.getMessage()));
            }

            @Override
            public void flush()
            {
                // Nothing is buffered.
            }

            @Override
            public void close()
            {
                // Nothing is open.
            }
        };
        logger.addHandler(handler);
        try (SynodNode node = start(new Kind("unlisted", false), new Kind("unread", false)))
        {
            final OrderedLog log = create(node, "unlisted");
            for (int i = 0; i < 2; i++)
            {
                log.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) -> {}).close();
            }
        }
        finally
        {
            logger.removeHandler(handler);
        }
        warnings.removeIf(text -> !text.contains("MachineKind"));
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains("'unlisted'"), warnings::toString);
    }

    @Test
    void aSubscriberNeedsOnlyAKindThatHasAReader()
    {
        try (SynodNode node = start(new Kind("bare", true), new ReadKind("wrapped")))
        {
            final CommandHandler handler = (sequence, timeNs, sessionId, buffer, offset, length) -> {};
            create(node, "bare").subscribe(Start.beginning(), handler).close();
            final OrderedLog wrapped = create(node, "wrapped");

            assertEquals(1, wrapped.appendAsync(COMMAND).join());
            assertEquals(Reason.UNSUPPORTED,
                assertThrows(SynodException.class, () -> wrapped.subscribe(Start.beginning(), handler)).reason());
        }
    }
}

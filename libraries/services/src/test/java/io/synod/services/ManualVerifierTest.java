// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine.Snapshot;
import io.synod.services.runtime.ManualVerifier;
import io.synod.services.runtime.ReplicatedContext;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The snapshots of a {@link ManualState} are verified, unless a second instance could do harm. */
class ManualVerifierTest
{
    enum Bug
    {
        NONE, NO_FLUSH, OMISSION, SURPLUS
    }

    static class Counter implements StateTest.Anything, ManualState
    {
        final Map<String, Long> index = new HashMap<>();
        Bug bug = Bug.NONE;
        long count;

        @Override
        public void touch()
        {
            index.put("count " + count, count++);
        }

        @Override
        public Snapshot snapshot()
        {
            final long frozen = bug == Bug.OMISSION ? 0 : count;
            return out ->
            {
                new DataOutputStream(bug == Bug.NO_FLUSH ? new BufferedOutputStream(out) : out).writeLong(frozen);
                out.write(new byte[bug == Bug.SURPLUS ? 1 : 0]);
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            try (DataInputStream data = new DataInputStream(in))
            {
                count = data.readLong();
            }
        }

        @Override
        public long digest()
        {
            return count;
        }
    }

    static final class OnDisk extends Counter
    {
        @Override
        public void touch()
        {
            count = Disk.exists() ? 1 : 2;
        }
    }

    static final class Disk
    {
        static boolean exists()
        {
            return Files.exists(Path.of("counter"));
        }
    }

    static final class Registered extends Counter
    {
        static final List<Counter> ALL = new ArrayList<>();

        Registered()
        {
            ALL.add(this);
        }
    }

    static final class Zipped extends Counter
    {
        @Override
        public Snapshot snapshot()
        {
            final byte[] noise = new byte[(int)count];
            new Random(1).nextBytes(noise);
            return out ->
            {
                try (DataOutputStream data = new DataOutputStream(new GZIPOutputStream(out)))
                {
                    data.writeInt(noise.length);
                    data.write(noise);
                }
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            try (DataInputStream data = new DataInputStream(new GZIPInputStream(in)))
            {
                count = data.readInt();
                data.readFully(new byte[(int)count]);
            }
        }
    }

    static final class Preallocated extends Counter
    {
        Preallocated(final ServiceContext context)
        {
            if (context.version() > 0)
            {
                throw new OutOfMemoryError("the heap has filled up since startup");
            }
        }
    }

    private static Host<Counter> host(final Supplier<Counter> factory, final Bug bug)
    {
        final Host<Counter> host = Host.active(Service.of(StateTest.Anything.class, factory));
        host.command("{'touch':[]}");
        host.service.state().bug = bug;
        return host;
    }

    private static void assertContains(final Object text, final String part)
    {
        assertTrue(text.toString().contains(part), text::toString);
    }

    @Test
    void aSnapshotThatDoesNotRestoreFailsEvenAfterAGoodOne() throws IOException
    {
        final Host<Counter> host = host(Counter::new, Bug.NONE);
        host.snapshot();
        Map.of(Bug.NO_FLUSH, "throws java.io.EOF", Bug.OMISSION, "gives another digest", Bug.SURPLUS, "does not read")
            .forEach((bug, finding) ->
            {
                host.service.state().bug = bug;
                assertContains(assertThrows(IOException.class, host::snapshot), "Counter.restore " + finding);
            });
    }

    @Test
    void verificationLeavesTheLiveInstanceAloneWhileCommandsContinue() throws IOException
    {
        final Counter only = new Counter();
        final Host<Counter> host = host(() -> only, Bug.NONE);
        try (Snapshot snapshot = host.service.snapshot())
        {
            host.command("{'touch':[]}");
            snapshot.writeTo(OutputStream.nullOutputStream());
        }
        assertEquals(2, only.count);
    }

    @Test
    void aRestoreMayLeaveTheTrailerOfACompressedStreamUnread() throws IOException
    {
        final Host<Counter> host = host(Zipped::new, Bug.NONE);
        // At some of these lengths, the trailer does not fit into the stream's buffer of 512 bytes.
        for (int length = 480; length < 520; length++)
        {
            host.service.state().count = length;
            host.snapshot();
            assertEquals("", host.service.tables().get(0).note());
            assertFalse(host.service.needsTrialRestore());
        }
    }

    @Test
    void aConstructorThatRunsOutOfMemoryLeavesTheSnapshotToATrialRestore() throws IOException
    {
        final Host<Preallocated> host = Host.active(Service.of(StateTest.Anything.class, Preallocated::new));
        assertFalse(host.service.needsTrialRestore());
        host.snapshot();
        assertContains(host.service.tables(), "the heap has no space");
        assertTrue(host.service.needsTrialRestore());
    }

    private static void assertUnverified(final Supplier<Counter> factory, final String reason) throws IOException
    {
        final Host<Counter> host = host(factory, Bug.OMISSION);
        host.snapshot();
        assertContains(host.service.tables(), reason);
        assertTrue(host.service.needsTrialRestore());
    }

    @Test
    void aClassThatMayShareSomethingGetsNoSecondInstanceAndIsReported() throws IOException
    {
        assertUnverified(OnDisk::new, "it uses java.nio.file.");
        Registered.ALL.clear();
        assertUnverified(Registered::new, "it uses the static field Registered.ALL");
        assertEquals(1, Registered.ALL.size());

        final Counter configured = new Counter();
        configured.index.put("ann", 1L);
        assertUnverified(() -> configured, "does not create what its factory does");
    }

    @Test
    void aStateThatFitsTheHeapOnlyOnceIsWrittenAndReported() throws IOException
    {
        final ReplicatedContext context = ApiBinding.INSTANCE.newContext(name -> {});
        final ManualVerifier verifier = new ManualVerifier(new Counter(), context, () -> Long.BYTES);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        verifier.snapshot(new Counter(), context).writeTo(out);
        assertEquals(Long.BYTES, out.size());
        assertContains(verifier.note(), "the heap has no space");
    }
}

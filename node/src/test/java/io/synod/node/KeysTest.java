// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Start;
import io.synod.Subscription;
import io.synod.journal.Durability;
import io.synod.journal.InspectedRecord;
import io.synod.journal.InspectionHandler;
import io.synod.journal.JournalInspection;
import io.synod.journal.RecordDescriptor;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.ConfigException;
import io.synod.protocol.EntryKind;
import io.synod.server.Sender;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Probe;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member with keys, and clients with keys of their own. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("jdk25-quick")
@Tag("slow")
final class KeysTest
{
    @TempDir
    private Path directory;
    private final Keys cluster = Keys.create();
    private String members;
    private NodeSetup config;

    @BeforeEach
    void configure()
    {
        members = TestCluster.membersOn(TestCluster.freePorts(1));
        final NodeSetup open = Setups.of(0, members, directory.resolve("0")).with(NodeOptions.SEGMENT_LENGTH, 4 << 20);
        config = open.with(NodeOptions.KEYS, write("cluster", cluster));
    }

    private String write(final String name, final Keys keys)
    {
        final Path file = directory.resolve(name + ".keys");
        KeyFile.write(file, keys);
        return file.toString();
    }

    private SynodClient client(final String name, final String rights)
    {
        final ClientConfig open = SynodClient.builder(members).config();
        final Keys keys = cluster.forClient(Party.client(name, Party.Right.parse(rights)));
        return open.withTransport(open.transport().withKeys(write(name, keys))).connect();
    }

    @Test
    void clientsDoWhatTheirKeysAllow() throws Exception
    {
        final List<String> read = new ArrayList<>();
        try (SynodNode node = Nodes.start(config); SynodClient billing = client("billing", "append");
            SynodClient auditor = client("auditor", "read"))
        {
            assertEquals(1, billing.append("paid".getBytes(StandardCharsets.US_ASCII)).get());
            try (Subscription log =
                auditor.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) ->
                    read.add(buffer.getStringWithoutLengthAscii(offset, length))))
            {
                TestCluster.await("read", () ->
                {
                    log.poll(1);
                    return !read.isEmpty();
                });
            }
            assertEquals(List.of("paid"), read);
            final String refusal = assertThrows(ConfigException.class, () -> auditor.append(new byte[1])).getMessage();
            assertTrue(refusal.startsWith("keys: 'auditor read' has no right to append"), refusal);
            assertThrows(ConfigException.class, auditor::newAppender);
            assertThrows(ConfigException.class,
                () -> billing.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) -> {}));
            assertEquals(2, node.append(new byte[1]).get());
        }
        assertEquals(Set.of(Sender.of(Party.client("billing", Party.Right.parse("append"))).owner(),
            Sender.of(Party.MEMBER).owner()), ownersOfSessions());
    }

    private Set<Long> ownersOfSessions()
    {
        final Set<Long> owners = new HashSet<>();
        try (JournalInspection journal = JournalInspection.open(directory.resolve("0").resolve("journal")))
        {
            journal.scan(new InspectionHandler()
            {
                @Override
                public boolean onRecord(final InspectedRecord record)
                {
                    if (record.kind() == RecordDescriptor.ACCEPT && record.entry().kind() == EntryKind.SESSION_OPEN)
                    {
                        owners.add(BatchDescriptor.owner(record.entry()));
                    }
                    return true;
                }

                @Override
                public boolean onGap(final long position, final long limit)
                {
                    return false;
                }
            });
        }
        return owners;
    }

    /** As the manual says it: all members, the client, and all members again. */
    @Test
    void aNewSecretLosesNoCommandAndKeepsNobodyWaiting() throws Exception
    {
        final Path ofCluster = directory.resolve("cluster.keys");
        final MemberAddress address = MemberAddresses.parse(members).address(0);
        final long[] read = new long[1];
        final int[] mostPolls = new int[1];
        try (SynodNode node = Nodes.start(config.with(NodeOptions.DURABILITY, Durability.WRITTEN));
            SynodClient billing = client("billing", "append,read");
            Subscription log =
                billing.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) ->
                    read[0] = sequence))
        {
            final Callable<Long> appendAndRead = () ->
            {
                final long sequence = read[0] + 1;
                final CompletableFuture<Long> appended = billing.append(new byte[1]);
                // Polls measure the wait, so that a pause of the whole process counts as only one.
                for (int polls = 1; read[0] < sequence || !appended.isDone(); polls++)
                {
                    log.poll(1, Duration.ofMillis(10));
                    mostPolls[0] = Math.max(mostPolls[0], polls);
                }
                assertEquals(sequence, appended.get());
                return sequence;
            };
            appendAndRead.call();
            mostPolls[0] = 0;

            final Keys both = KeyFile.renew(ofCluster);
            final Keys newest = KeyFile.retire(
                Files.copy(ofCluster, directory.resolve("newest.keys"), StandardCopyOption.COPY_ATTRIBUTES));
            repeatUntil(appendAndRead, () -> isAnswered(address, newest));
            final Party party = Party.client("billing", Party.Right.parse("append,read"));
            Files.move(Path.of(write("next", both.forClient(party))), directory.resolve("billing.keys"),
                StandardCopyOption.REPLACE_EXISTING);
            final long movedNs = System.nanoTime();
            repeatUntil(appendAndRead, () -> System.nanoTime() - movedNs > 2_500_000_000L);
            KeyFile.retire(ofCluster);
            repeatUntil(appendAndRead, () -> !isAnswered(address, cluster));
            appendAndRead.call();
            assertTrue(mostPolls[0] < 200, mostPolls[0] + " polls of 10 ms");
            assertNull(node.fault());
        }
    }

    private static void repeatUntil(final Callable<Long> step, final BooleanSupplier isEnough) throws Exception
    {
        while (!isEnough.getAsBoolean())
        {
            step.call();
        }
    }

    private static boolean isAnswered(final MemberAddress address, final Keys keys)
    {
        return Probe.ask(address, keys, Probe.NOBODY, 200).reach() == Probe.Reach.ANSWERED;
    }

    @Test
    void onlyWhoHasKeysGetsAReplyToAProbe()
    {
        try (SynodNode node = Nodes.start(config))
        {
            final MemberAddress address = MemberAddresses.parse(members).address(0);
            assertEquals(0, Probe.ask(address, cluster, Probe.NOBODY, 5000).reply().memberId());
            assertEquals(Probe.Reach.SILENT, Probe.ask(address, Probe.NOBODY, 200).reach());
            assertEquals(Probe.Reach.SILENT, Probe.ask(address, Keys.create(), Probe.NOBODY, 200).reach());
            assertEquals(0, node.membersNotMet());
        }
    }

    @Test
    void withoutTheFileNothingIsOpened()
    {
        final NodeSetup wrong = config.with(NodeOptions.KEYS, directory + "/none.keys");

        assertTrue(assertThrows(ConfigException.class, () -> Nodes.start(wrong)).getMessage()
            .endsWith("none.keys does not exist; 'synod keys new' creates a key file"));
        assertTrue(Files.notExists(directory.resolve("0")));
    }
}

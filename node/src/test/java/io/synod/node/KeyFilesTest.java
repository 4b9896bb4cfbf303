// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.IntStream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.diagnosis.Diagnosis;
import io.synod.diagnosis.Probes;
import io.synod.diagnosis.Symptom;
import io.synod.protocol.MemberSet;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the diagnosis and the log report when one of three members misses a change of the key file. */
@Tag("slow")
@Tag("once")
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class KeyFilesTest
{
    private static final IdleStrategy POLLING = new SleepingMillisIdleStrategy(50);

    @TempDir
    private Path directory;
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final Logger logger = Logger.getLogger("io.synod");
    private final Handler handler = new StreamHandler()
    {
        @Override
        public synchronized void publish(final LogRecord record)
        {
            logged.add(record.getMessage());
        }
    };

    @BeforeEach
    void listen()
    {
        logger.addHandler(handler);
    }

    @AfterEach
    void stopListening()
    {
        logger.removeHandler(handler);
    }

    private Path fileOf(final int memberId)
    {
        return directory.resolve(memberId + ".keys");
    }

    private void distribute(final Path current, final int... memberIds) throws IOException
    {
        for (final int id : memberIds)
        {
            Files.move(Files.copy(current, directory.resolve("next"), StandardCopyOption.COPY_ATTRIBUTES), fileOf(id),
                StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private void awaitLine(final String start)
    {
        TestCluster.await(start, () -> logged.stream().anyMatch(line -> line.startsWith(start)));
    }

    /** Waits until the findings have these beginnings, and there are no others. */
    private static void awaitFindings(final SynodNode node, final String... starts) throws InterruptedException
    {
        final long deadlineNs = System.nanoTime() + TestCluster.DEADLINE_NS;
        final ClientConfig config = node.clientConfig();
        try (ClusterAdmin admin = config.connectAdmin())
        {
            while (true)
            {
                final List<ClusterAdmin.Answer> now = admin.status(Duration.ofSeconds(1));
                final List<Symptom> found = Diagnosis.of(now, now, Probes.ask(
                    config.clusterName(), KeyFile.read(Path.of(config.transport().keys())), now, 100_000_000));
                if (found.size() == starts.length &&
                    IntStream.range(0, starts.length).allMatch(i -> found.get(i).found().startsWith(starts[i])))
                {
                    return;
                }
                assertTrue(System.nanoTime() - deadlineNs < 0, () -> "expected " + List.of(starts) + ": " + found);
                POLLING.idle();
            }
        }
    }

    @Test
    void aMissedWithdrawalAndAMissedSecretAreNamed() throws Exception
    {
        final Path current = directory.resolve("cluster.keys");
        KeyFile.write(current, Keys.create());
        final String first = Keys.fingerprintText(KeyFile.read(current).fingerprint());
        distribute(current, 0, 1, 2);
        try (TestCluster cluster = new TestCluster(directory, 3, null, config ->
            config.with(NodeOptions.KEYS, fileOf(config.memberId()).toString())))
        {
            final SynodNode node = cluster.node(0);
            awaitLine("member 0: loaded the key file, fingerprint " + first);

            final String second = Keys.fingerprintText(KeyFile.withdraw(current, "leaver").fingerprint());
            distribute(current, 0, 1);
            awaitLine("member 0: reloaded the key file, fingerprint " + second);
            final String differ = "the members use different key files: fingerprint " + second + " on members " +
                MemberSet.toString(0b11) + "; fingerprint " + first + " on member 2";
            awaitFindings(node, differ);

            Files.writeString(fileOf(2), "half a copy");
            awaitFindings(node, differ, "member 2 cannot reload its key file");

            KeyFile.renew(current);
            KeyFile.retire(current);
            distribute(current, 0, 1);
            awaitFindings(node, "member 2 at " + cluster.node(2).setup().members().address(2).endpoint() +
                " does not respond, and its host uses a secret that is not in the key file of members",
                "one more failure would stop the cluster");

            distribute(current, 2);
            awaitFindings(node);
        }
    }
}

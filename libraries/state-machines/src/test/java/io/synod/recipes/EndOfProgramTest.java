// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.JournalInspection;
import io.synod.processes.FreePorts;
import io.synod.store.Store;
import io.synod.testkit.JavaProcess;

import static io.synod.recipes.TestCluster.awaitKeys;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Processes that end while they have something that others wait for. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
@Tag("slow")
class EndOfProgramTest
{
    /** Half of what a lease lives if nobody ends it, on a machine with other things to do. */
    private static final Duration SOON = Duration.ofSeconds(5);
    private static final int SIGTERM = 143;

    @TempDir
    private Path directory;
    private Process program;

    private void start(final String... args) throws IOException
    {
        program = JavaProcess.small(List.of(), EndingProgram.class, args)
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    @AfterEach
    void kill()
    {
        program.destroyForcibly();
    }

    private void awaitReady() throws IOException
    {
        assertEquals(EndingProgram.READY, program.inputReader(StandardCharsets.UTF_8).readLine());
    }

    private void assertEnds(final int exitCode) throws InterruptedException
    {
        assertTrue(program.waitFor(30, TimeUnit.SECONDS), "it has ended");
        assertEquals(exitCode, program.exitValue());
    }

    private static String members()
    {
        return TestCluster.node().setup().members().toString();
    }

    @Test
    void aClientDoesNotKeepAProgramWhoseMainHasFailed() throws Exception
    {
        start(EndingProgram.FAILS, members());
        assertEnds(1);
    }

    @Test
    void othersGoOnWhenAProgramIsToldToEnd() throws Exception
    {
        start(EndingProgram.WORKS, members());
        awaitReady();
        try (Store store = Store.on(TestCluster.node()))
        {
            assertEquals(Optional.of("the child"), resultOf(SingletonJob.runner(store, "nightly")));
            final CompletableFuture<Long> worksNs = new CompletableFuture<>();
            final CompletableFuture<Long> leadsNs = new CompletableFuture<>();
            final SingletonJob job = SingletonJob.start(store, "nightly", "the next", leadership ->
                worksNs.complete(System.nanoTime()));
            final Acquirable lead =
                new Acquirable(store, KeyPrefixes.of("elections", "exits"), "leader", "the next");
            Outcomes.then(lead.acquireAsync(), (held, thrown) -> leadsNs.complete(System.nanoTime()));
            awaitKeys(store, "elections/jobs/nightly//", 2);
            awaitKeys(store, "elections/exits//", 2);

            final long startNs = System.nanoTime();
            program.destroy();

            final Duration untilWork = Duration.ofNanos(resultOf(worksNs) - startNs);
            final Duration untilLead = Duration.ofNanos(resultOf(leadsNs) - startNs);
            assertTrue(untilWork.compareTo(SOON) < 0, () -> "the next one has waited for " + untilWork);
            assertTrue(untilLead.compareTo(SOON) < 0, () -> "though a listener exits: " + untilLead);
            job.close();
        }
        assertEnds(SIGTERM);
    }

    @Test
    void aMemberThatIsToldToEndClosesItsJournal() throws Exception
    {
        start(EndingProgram.MEMBER, FreePorts.members(1), directory.toString());
        awaitReady();
        assertTrue(program.isAlive());
        program.destroy();
        assertEnds(SIGTERM);
        try (JournalInspection journal = JournalInspection.open(directory.resolve("journal")))
        {
            assertTrue(journal.isClosed());
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code .ci/release}, in a repository whose steps are scripted, and the inputs of the real steps. */
@Tag("manual")
@Tag("once")
@Tag("slow")
final class ReleaseGateTest
{
    /** A step runs the file with its name beside the repository, if there is one. */
    private static final String STEPS = """
        #!/bin/sh
        [ "$1" != --list ] || exec printf '%s\\n' first soak-a soak-b
        echo "$1" >> ../ran
        echo "$SYNOD_SEED" >> "../$1.seeds"
        [ ! -f "../$1" ] || . "../$1"
        """;
    /** No step tests the page, and only the soak steps test the file "soak". */
    private static final String INPUTS = """
        #!/bin/sh
        git ls-tree -r HEAD | grep -v page.md | if [ "$2" = first ]; then grep -v soak; else cat; fi
        """;

    @TempDir
    private Path directory;
    private Path repository;
    private String output;

    @BeforeEach
    void createRepository() throws Exception
    {
        repository = directory.resolve("repository");
        final Path scripts = Files.createDirectories(repository.resolve(".ci"));
        Files.copy(
            SourceTree.root().resolve(".ci/release"), scripts.resolve("release"), StandardCopyOption.COPY_ATTRIBUTES);
        assertTrue(Files.writeString(scripts.resolve("steps"), STEPS).toFile().setExecutable(true));
        assertTrue(Files.writeString(scripts.resolve("inputs"), INPUTS).toFile().setExecutable(true));
        assertEquals(0, run("git init"), () -> output);
        commit();
    }

    private void commit() throws Exception
    {
        assertEquals(0, run("git add . && git -c user.name=test -c user.email=test@synod.invalid " +
            "-c commit.gpgsign=false commit --allow-empty -m change"), () -> output);
    }

    private int run(final String command) throws IOException, InterruptedException
    {
        Files.writeString(directory.resolve("ran"), "");
        final ProcessBuilder builder =
            new ProcessBuilder("sh", "-c", command).directory(repository.toFile()).redirectErrorStream(true);
        builder.environment().put("XDG_STATE_HOME", directory.resolve("state").toString());
        final Process shell = builder.start();
        output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).replaceAll(" +", " ");
        return shell.waitFor();
    }

    private void assertRun(final String command, final int exitCode, final String... steps) throws Exception
    {
        assertEquals(exitCode, run(command), () -> output);
        assertEquals(List.of(steps), Files.readAllLines(directory.resolve("ran")), () -> output);
    }

    private void assertPrinted(final String pattern)
    {
        assertTrue(output.lines().anyMatch(line -> line.matches(pattern)), () -> output);
    }

    @Test
    void runsOnlyTheStepsThatHaveNotPassed() throws Exception
    {
        Files.writeString(directory.resolve("soak-a"), "echo 'ci: it needs root'; exit 1");
        assertRun(".ci/release", 1, "first", "soak-a", "soak-b");
        assertPrinted("\\| soak-a \\| FAILED \\| .* \\| ci: it needs root \\|");
        assertPrinted("2 of 3 steps have passed.* Do not release this commit.");

        Files.delete(directory.resolve("soak-a"));
        assertRun(".ci/release --table", 1);
        commit();
        assertRun(".ci/release", 0, "soak-a");
        assertPrinted("3 of 3 steps have passed.* This commit can be released.");

        Files.createFile(repository.resolve("change"));
        assertRun(".ci/release", 2);
        commit();
        assertRun(".ci/release 'soak-*'", 0, "soak-a", "soak-b");
        assertPrinted("\\| first \\| not run .*");
        assertPrinted(".* Do not release this commit.");
        assertRun(".ci/release soak", 2);
    }

    @Test
    void aChangeVoidsOnlyTheStepsThatTestIt() throws Exception
    {
        assertRun(".ci/release", 0, "first", "soak-a", "soak-b");
        assertEquals(0, run("git rev-parse --short HEAD"));
        final String tested = output.strip();

        Files.createFile(repository.resolve("page.md"));
        commit();
        assertRun(".ci/release", 0);
        assertPrinted("\\| first \\| passed \\| .* \\| " + tested + " \\| .*");

        Files.createFile(repository.resolve("soak"));
        commit();
        assertRun(".ci/release", 0, "soak-a", "soak-b");
    }

    @Test
    void aStepRepeatsItsSeedUntilItPasses() throws Exception
    {
        Files.writeString(directory.resolve("first"), "exit 1");
        assertRun(".ci/release first", 1, "first");
        Files.delete(directory.resolve("first"));
        for (final String change : List.of("fix", "next"))
        {
            Files.createFile(repository.resolve(change));
            commit();
            assertRun(".ci/release first", 0, "first");
        }

        final List<String> seeds = Files.readAllLines(directory.resolve("first.seeds"));
        assertEquals(seeds.get(0), seeds.get(1));
        assertNotEquals(seeds.get(1), seeds.get(2));
        assertPrinted("\\| first \\| passed \\| .* \\| " + seeds.get(2) + " \\| .*");
    }

    @Test
    void anotherMachineImportsOnlyThePassesThatStillHold() throws Exception
    {
        assertRun(".ci/release", 0, "first", "soak-a", "soak-b");
        assertRun(".ci/release --export > ../passes && rm -r ../state", 0);
        Files.createFile(repository.resolve("soak"));
        commit();

        assertRun(".ci/release --table | .ci/release --import", 2);
        assertRun(".ci/release --import < ../passes", 0);

        assertPrinted("soak-a: not imported, because it passed on other files");
        assertRun(".ci/release", 0, "soak-a", "soak-b");
        assertPrinted("1 ran on .*, imported");
    }

    @Test
    void anImportedPassDoesNotHideAFailedSeed() throws Exception
    {
        assertRun(".ci/release first && .ci/release --export > ../passes && rm -r ../state", 0, "first");
        Files.writeString(directory.resolve("first"), "exit 1");
        assertRun(".ci/release first", 1, "first");

        assertRun(".ci/release --import < ../passes", 0);

        assertRun(".ci/release first", 1, "first");
    }

    @Test
    void eachTestClassOfThisRepositoryHasOneStepOnJdk17() throws Exception
    {
        repository = SourceTree.root();
        assertEquals(0, run("git ls-files '*/src/test/java/*Test.java' | sort"), () -> output);
        final String all = output;

        assertEquals(0, run("for step in $(.ci/steps --list | grep -vE '^(jdk25-|jackson|fuzz|seeds)'); do " +
            ".ci/inputs tests $step; done | sort"), () -> output);

        assertEquals(all, output);
    }

    @Test
    void aStepOfThisRepositoryDependsOnItsCodeButNotOnProseOrOtherTests() throws Exception
    {
        repository = SourceTree.root();

        assertEquals(0, run(".ci/inputs files long-gateways | awk '{ print $NF }'"), () -> output);

        assertPrinted("pom.xml");
        assertPrinted("paxos-core/src/main/.*");
        assertPrinted("testing/testkit/src/main/.*");
        assertPrinted("gateways/kafka/src/test/resources/.*");
        assertEquals(List.of(), output.lines()
            .filter(file -> file.matches(".*[.]md|node/src/test/.*|testing/.*Mutants[.]java")).toList());
    }

    @Test
    void aKnownFailureIsListedByItsCauseAndDoesNotPass() throws Exception
    {
        Files.writeString(directory.resolve("soak-a"), "echo 'known failure: restore: a lost record'; exit 3");
        Files.writeString(directory.resolve("soak-b"), "exit 3");

        assertRun(".ci/release", 1, "first", "soak-a", "soak-b");

        assertPrinted("\\| soak-a \\| KNOWN FAILURE \\| .* \\| known failure: restore: a lost record \\|");
        assertPrinted("\\| soak-b \\| FAILED \\| .* \\| exit code 3 \\|");
        assertRun(".ci/release", 1, "soak-a", "soak-b");
    }

    @Test
    void aStepFailsIfItTakesTooLongOrIfFilesChange() throws Exception
    {
        Files.writeString(directory.resolve("first"), "sleep 600");
        assertRun("SYNOD_STEP_SECONDS=2 .ci/release first", 1, "first");
        assertPrinted("\\| first \\| FAILED \\| .* \\| stopped after 2 s \\|");

        Files.writeString(directory.resolve("first"), "touch change");
        assertRun(".ci/release", 1, "first");
        assertPrinted("\\| first \\| FAILED \\| .* \\| files changed while it ran \\|");
    }
}

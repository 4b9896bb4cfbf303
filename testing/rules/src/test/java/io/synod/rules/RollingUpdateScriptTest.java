// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which pod {@code kubernetes/rolling-update} evicts, with a kubectl that replays states of the cluster. */
@Tag("once")
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class RollingUpdateScriptTest
{
    private static final Path FILES = SourceTree.root().resolve("dist/kubernetes");

    /** The file named N holds the pods after N evictions. */
    private static final String KUBECTL = """
        #!/bin/sh
        [ "$1 $2" = "-n prod" ] || exit 9
        case "$3 $4" in
            "get statefulset") echo 'prod|2|2|3|new' ;;
            "get pods") cat "$(grep -c . evicted)" ;;
            "get --raw") [ ! -e fragile ] || { echo "$5 failed" >&2; exit 1; } ;;
            "create --raw") [ ! -e refuse ] || { echo 'budget exhausted' >&2; exit 1; }; echo "$5" >> evicted ;;
            *) exit 9 ;;
        esac
        """;

    @TempDir
    private Path directory;
    private String output;

    /** Each state has a word for each pod: its revision, with '!' if it is not ready and '~' if it is terminating. */
    private int run(final String... states) throws Exception
    {
        for (int i = 0; i < states.length; i++)
        {
            final String[] pods = states[i].split(" ");
            Files.write(directory.resolve(Integer.toString(i)), IntStream.range(0, pods.length).mapToObj(id ->
                "synod-" + id + "|uid|" + pods[id].substring(0, 3) + (pods[id].endsWith("!") ? "|False|" : "|True|") +
                    (pods[id].endsWith("~") ? "2026-01-01T00:00:00Z" : "")).toList());
        }
        Files.createFile(directory.resolve("evicted"));
        assertTrue(Files.writeString(directory.resolve("kubectl"), KUBECTL).toFile().setExecutable(true));
        final ProcessBuilder builder = new ProcessBuilder(FILES.resolve("rolling-update").toString(), "-n", "prod")
            .directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().put("SYNOD_UPDATE_TIMEOUT", "0");
        final Process script = builder.start();
        output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return script.waitFor();
    }

    private String evicted() throws IOException
    {
        return Files.readString(directory.resolve("evicted"))
            .replaceAll("/api/v1/namespaces/prod/pods/synod-(.)/eviction\n", "$1");
    }

    @Test
    void theControllerStopsNoPodAndTheBudgetAllowsOne() throws IOException
    {
        final String manifest = Files.readString(FILES.resolve("synod.yaml"));
        for (final String line : List.of("podManagementPolicy: Parallel", "type: OnDelete", "maxUnavailable: 1"))
        {
            assertTrue(manifest.contains(line), line);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, 210, old old old; old old new; old new new; new new new",
        "0, '', new new new",
        "0, 021, old! old old; new old old; new old new; new new new",
        "1, 0, old! old old; new! old old",
        "1, 2, old old old; old old old~",
        "1, 2, old old old; old old",
        "1, 2, old old old; old old new!",
        "1, '', old! old! old",
        "1, '', new new new!"})
    void evictsAPodOnlyWhileAllOthersAreReady(final int exitCode, final String pods, final String states)
        throws Exception
    {
        assertEquals(exitCode, run(states.split("; ")), () -> output);
        assertEquals(pods, evicted(), output);
    }

    @Test
    void evictsNoReadyPodWhileOneMoreFailureWouldStopTheCluster() throws Exception
    {
        Files.createFile(directory.resolve("fragile"));
        assertEquals(1, run("old old old"));
        assertEquals("", evicted());
        assertTrue(output.contains("/api/v1/namespaces/prod/pods/synod-2:9190/proxy/readyz failed"), output);
    }

    @Test
    void reportsWhyAnEvictionIsRefused() throws Exception
    {
        Files.createFile(directory.resolve("refuse"));
        assertEquals(1, run("old old old"));
        assertTrue(output.contains("waiting for permission to evict synod-2: budget exhausted"), output);
    }
}

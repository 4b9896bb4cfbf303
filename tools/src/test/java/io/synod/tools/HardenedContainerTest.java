// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.testing.LocalCluster;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;
import io.synod.topics.Topic;
import io.synod.topics.TopicListener;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Members and clients in a mount namespace with a read-only root, as a user who has no name and no home. */
@Tag("slow")
final class HardenedContainerTest
{
    /** Only {@code /volume} is writable and allows execution. The class path is copied to {@code /app}. */
    private static final String CONTAINER = """
        cd "$0"
        mkdir root volume
        chown 12345 volume
        mount -t tmpfs -o mode=755 root root
        cd root
        umask 022
        mkdir app proc tmp volume
        for path in /bin /etc /lib /lib64 /usr /dev/null /dev/random /dev/urandom; do
            if [ -d $path ]; then mkdir .$path; elif [ -e $path ]; then install -D /dev/null .$path; else continue; fi
            mount -o bind,ro $path .$path
        done
        IFS=:
        for path in $CLASSES; do [ ! -e "$path" ] || cp -r --parents --no-preserve=mode "$path" app; done
        mount -t proc proc proc
        mount --bind ../volume volume
        mount -t tmpfs tmp tmp
        mkdir -p ".$JDK"
        mount -o bind,ro "$JDK" ".$JDK"
        mount -o "remount,bind,$TMP_OPTIONS" "$PWD/tmp"
        if [ "$SHM" != none ]; then mkdir dev/shm; mount -t tmpfs -o "noexec,size=$SHM" shm dev/shm; fi
        mount -o remount,bind,ro "$PWD"
        exec chroot --userspec 12345:12345 . env -C "$WORKDIR" "$@"
        """;
    private static final List<String> CODECS = List.of("lz4", "snappy", "zstd");
    private static final String RECORD = "a pear ".repeat(100);

    @TempDir
    private Path directory;

    /** The arguments are the member list, and a data directory if the application also runs the member. */
    static final class Application
    {
        private Application()
        {
        }

        public static void main(final String[] args) throws Exception
        {
            try (SynodNode member =
                args.length > 1 ? SynodNode.builder(0, args[0], Path.of(args[1])).namedLogs().start() : null;
                SynodClient client = SynodClient.builder(args[0]).connect())
            {
                client.append("x".repeat(500_000), Codec.utf8()).get(1, TimeUnit.MINUTES);
                for (final String codec : CODECS)
                {
                    System.out.println(codec + ": " + tryCodec(client, codec));
                }
                System.out.println(member == null ? "client done" : "member done");
            }
        }

        private static String tryCodec(final SynodClient client, final String codec) throws Exception
        {
            // A member decompresses the batches of a compacted topic.
            final Topic topic = Topics.on(client.logs()).create(codec, 1,
                Topics.withCompaction(Topics.withBatches(LogOptions.defaults(), true), Map.of())).get();
            final CompletableFuture<String> received = new CompletableFuture<>();
            final TopicListener listener = topic.listen("all", Codec.utf8(), each -> received.complete(each.value()));
            try (listener)
            {
                topic.producer(Codec.utf8()).withCompression(codec).send("ann", RECORD).get(20, TimeUnit.SECONDS);
                return RECORD.equals(received.get(1, TimeUnit.MINUTES)) ? "works" : "differs";
            }
            catch (final ExecutionException ex)
            {
                return ex.getMessage();
            }
        }
    }

    @BeforeEach
    void needsRoot()
    {
        assumeTrue(JavaProcess.isDone("unshare", "-m", "chroot", "/", "true"), "needs root");
    }

    @ParameterizedTest
    @CsvSource({"ro, 64m", "noexec, none"})
    void aMemberNeedsOnlyItsDataDirectory(final String tmp, final String shm) throws Exception
    {
        final String output = run(tmp, shm, "/", unusedAddress(), "/volume");

        assertMentions(output, "lz4: works", "snappy: works", "zstd: works", "member done");
        assertEmpty(directory.resolve("volume/tmp"));
    }

    @Test
    void aClientNeedsOnlyItsWorkingDirectory() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start())
        {
            assertMentions(run("noexec", "64m", "/volume", cluster.members()),
                "lz4: works", "snappy: works", "zstd: works", "client done");
            assertEmpty(directory.resolve("volume"));
        }
    }

    @Test
    void aClientWithOnlySharedMemoryRunsButNamesWhatNativeCodeNeeds() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start())
        {
            assertMentions(run("ro", "64m", "/", cluster.members()), "/dev/shm has only 64 MiB free", "lz4: works",
                "set -Dorg.xerial.snappy.tempdir", "set -DZstdTempFolder", "client done");
        }
    }

    @Test
    void aClientThatCanWriteNowhereNamesTheFix() throws Exception
    {
        assertMentions(run("ro", "none", "/", unusedAddress()), "set it, or -Djava.io.tmpdir");
    }

    private String run(final String tmp, final String shm, final String workdir, final String... args) throws Exception
    {
        final ProcessBuilder builder = JavaProcess.smallWithin(
            List.of("unshare", "-m", "--propagation", "private", "sh", "-ec", CONTAINER, directory.toString()),
            List.of(), Application.class, args);
        final int index = builder.command().indexOf("-cp") + 1;
        final String classes = builder.command().get(index);
        builder.command().set(index, Stream.of(classes.split(File.pathSeparator)).map(entry -> "/app" + entry)
            .collect(Collectors.joining(File.pathSeparator)));
        builder.environment().putAll(Map.of("JDK", System.getProperty("java.home"), "CLASSES", classes,
            "TMP_OPTIONS", tmp, "SHM", shm, "WORKDIR", workdir));
        return JavaProcess.outputOf(builder);
    }

    private static String unusedAddress()
    {
        return "0=127.0.0.1:" + LoopbackPorts.find(1)[0];
    }

    private static void assertMentions(final String output, final String... expected)
    {
        assertTrue(Stream.of(expected).allMatch(output::contains), output);
    }

    private static void assertEmpty(final Path path) throws Exception
    {
        try (Stream<Path> files = Files.list(path))
        {
            assertEquals(List.of(), files.toList());
        }
    }
}

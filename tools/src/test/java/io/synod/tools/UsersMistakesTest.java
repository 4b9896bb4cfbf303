// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.member.Release;
import io.synod.tools.Processes.Run;
import io.synod.tools.cli.Exit;
import io.synod.tools.cluster.MemberGateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Whatever a user gets wrong: exit code 2, a line that says what is right, and no stack. */
final class UsersMistakesTest
{
    private static final String MEMBERS = "0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130";

    @TempDir
    private Path directory;

    @Test
    void aNodeSaysWhatItLacks()
    {
        final String dir = directory.resolve("node").toString();
        assertRefusal("--id is missing: give it, as in --id 0", "node", "--members", MEMBERS, "--dir", dir);
        assertRefusal("--members is missing", "node", "--id", "0", "--dir", dir);
        assertRefusal("--dir is missing", "node", "--id", "0", "--members", MEMBERS);
        assertRefusal("members: '0=foo' has no port", "node", "--id", "0", "--members", "0=foo", "--dir", dir);
        assertRefusal("memberId=7 must be one of", "node", "--id", "7", "--members", MEMBERS, "--dir", dir);
        assertRefusal("durability=maybe must be one of flushed, written",
            "node", "--id", "0", "--members", MEMBERS, "--dir", dir, "--durability", "maybe");
        assertRefusal("unknown option timing.hartbeat: did you mean timing.heartbeatInterval? The options are ",
            "node", "--id", "0", "--members", MEMBERS, "--dir", dir, "--set", "timing.hartbeat=1ms");
        assertRefusal("there is no options file",
            "node", "--id", "0", "--members", MEMBERS, "--dir", dir, "--config", dir + ".none");
        assertRefusal("must be an address of this machine",
            "node", "--id", "0", "--members", "0=192.0.2.1:20110", "--dir", dir);
        assertRefusal("Unknown option: '--bogus'", "node", "--bogus");
    }

    /** The packaged service has one options file for the member, its gateways and a restore. */
    @Test
    void aRestoreAcceptsTheOptionsOfGateways() throws IOException
    {
        final Path options = Files.write(directory.resolve("options"), List.of("memberId=0", "members=" + MEMBERS,
            "dataDirectory=" + directory.resolve("data"), "etcd.listen=127.0.0.1:0"));
        final Path backup = Files.writeString(directory.resolve("backup"), "not a backup");

        final Run run = Processes.synod("restore", backup.toString(), "--config", options.toString());

        assertEquals(1, run.exitCode(), () -> "the backup is rejected, and not the options: " + run.err());
        assertTrue(run.err().contains(backup.toString()), run.err());
    }

    @Test
    void clientsSayWhatTheyLack()
    {
        assertRefusal("--members is missing", "append");
        assertRefusal("Commands are read from standard input or --file", "append", "hello", "--members", MEMBERS);
        assertRefusal("--members is missing", "tail");
        assertRefusal("--members is missing", "status");
        assertRefusal("--members is missing", "doctor");
        assertRefusal("--members is missing", "backup", directory.resolve("file").toString());
        assertRefusal("FILE", "backup", "--members", MEMBERS);
        assertRefusal("there is no file none: specify a file written by 'synod backup'", "restore", "none");
        assertRefusal("FILE is missing", "recover", directory.toString());
        assertRefusal("there is no directory " + directory, "recover", "--check", directory.toString());
        assertRefusal("that the member had as --dir", "recover", "--check", directory.toString());
        assertRefusal("--members is missing", "subscriptions");
        assertRefusal("'remove' must be 'remove NAME', 'assign NAME CLIENT', or nothing", "subscriptions", "remove");
        assertRefusal("'0=no.such.host.invalid:20110' has a host name that this machine cannot resolve",
            "status", "--members", "0=no.such.host.invalid:20110");
        assertRefusal("--rate fast must be a positive rate per " +
            "second", "append", "--members", MEMBERS, "--rate", "fast");
        assertRefusal("--file ", "append", "--members", MEMBERS, "--file", directory.resolve("none").toString());
        assertRefusal("'noon' must be a time with a zone", "tail", "--members", MEMBERS, "--since", "noon");
        assertRefusal("--from and --since both", "tail", "--members", MEMBERS, "--since", "1m", "--from", "3");
        assertRefusal("--name must have 1 to 64", "tail", "--members", MEMBERS, "--name", "a b");
        assertRefusal("would miss the printed commands. Add --move", "tail", "--members", MEMBERS, "--name", "billing");
        assertRefusal("--from=0 must be at least 1", "tail", "--members", MEMBERS, "--from", "0");
        assertRefusal("--from=last must be the sequence of a command, or first", "tail", "--members", MEMBERS,
            "--from", "last");
        assertRefusal("is not a node's data directory: there is no", "status", "--dir", directory.toString());
    }

    @Test
    void oneNameThatCannotBeResolvedStopsNobody()
    {
        final Run run = Processes.synod("status", "--timeout", "100ms",
            "--members", "0=no.such.host.invalid:20110," + Processes.addresses(2).get(1));
        assertEquals(3, run.exitCode(), run.err());
    }

    @Test
    void everyCommandExplainsItsExitCodes()
    {
        for (final String command : new String[]{
            "node", "append", "tail", "status", "doctor", "top", "backup", "restore", "recover", "subscriptions"})
        {
            final Run help = Processes.synod(command, "--help");
            assertEquals(0, help.exitCode());
            assertTrue(help.out().contains("Exit codes: 0 "), help.out());
        }
    }

    @Test
    void everyCommandTellsItsRelease()
    {
        for (final String command : List.of("node", "status", "journal", "journal dump", "member add"))
        {
            final String[] args = (command + " --version").split(" ");
            assertTrue(Processes.synod(args).out().startsWith("synod " + Release.NAME + ", Java "), command);
        }
    }

    @Test
    void theListOfCommandsIsComplete()
    {
        final String help = Processes.synod("--help").out();
        for (final String command : List.of(
            "demo", "node", "append", "tail", "status", "doctor", "top", "subscriptions", "backup", "restore",
            "recover", "journal", "snapshot", "member", "simulate", "etcd", "zookeeper", "bench", "help"))
        {
            assertTrue(help.lines().anyMatch(line -> line.matches("  " + command + " +[A-Z].*[.a-z,]")), help);
        }
        assertEquals(Processes.synod("append", "--help").out(), Processes.synod("help", "append").out());
    }

    @Test
    void aMisspeltWordIsToldWhatIsNear()
    {
        assertRefusal("--members", "status", "--member", MEMBERS);
        assertRefusal("Did you mean: synod status", "statsu");
        assertRefusal("'5s' must be a whole number, without a unit", "tail", "--limit", "5s");
        assertRefusal("must be at most 2147483647", "topic", "create", "t", "--partitions", "9999999999");
        assertRefusal("time=5 seconds must be a duration", "status", "--timeout", "5 seconds");
        assertRefusal("time=0s must be above 0", "doctor", "--pause", "0s");
        assertRefusal("is too large", "append", "--timeout", "9999999999s");
        assertRefusal("rate=1k must be from 64k to 1024g per second",
            "backup", "--members", MEMBERS, "--rate", "1k", "f");
        assertRefusal("'synod status --help' lists the options", "status", "--bogus");
        assertRefusal(ServiceLoader.load(MemberGateway.class).findFirst().isPresent() ? "must be an address" :
            "run java -jar synod-etcd.jar node with the same options",
            "node", "--id", "0", "--members", MEMBERS, "--dir", "never-made", "--etcd", "nowhere");
        assertRefusal("run ./synod bench latency --seconds 5 there", "bench", "latency", "--seconds", "5");
        assertRefusal("java -jar synod-testing.jar simulate --seed 5", "simulate", "--seed", "5");
    }

    @Test
    void aPathThatOnlyAShellUnderstandsIsRefused()
    {
        assertRefusal("--dir", "status", "--dir", "~/data");
        assertRefusal("begins with ~", "append", "--members", MEMBERS, "--file", "~/lines");
        assertRefusal("begins with ~", "status", "--dir", "~/data");
        assertRefusal("has a variable", "journal", "verify", "${HOME}/data/journal");
    }

    @Test
    void theFileOfAMemberWillDoForAClient() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("node.properties"),
            "memberId=0\nmembers=" + Processes.addresses(1).get(0) +
            "\ndataDirectory=data\ntiming.heartbeatInterval=20ms\n");
        final Run run = Processes.synod("status", "--timeout", "100ms", "--config", file.toString());
        assertEquals(3, run.exitCode(), run.err());
    }

    /** A service manager starts the member again only if that can help. */
    @Test
    void anAddressInUseIsNotAWrongOption() throws IOException
    {
        try (DatagramSocket other = new DatagramSocket(0, InetAddress.getLoopbackAddress()))
        {
            final String[] node = {"node", "--id", "0", "--members", "0=127.0.0.1:" + other.getLocalPort(), "--dir",
                directory.resolve("node").toString()};
            assertRefusal("address already in use", node);
            assertFalse(Files.exists(directory.resolve("node")), "a backup could not be restored there");
            final String[] service = Arrays.copyOf(node, node.length + 1);
            service[node.length] = "--service";
            assertEquals(Exit.LATER, Processes.synod(service).exitCode());
            service[2] = "1";
            assertRefusal("memberId=1 must be one of", service);
        }
    }

    private static void assertRefusal(final String part, final String... args)
    {
        final Run run = Processes.synod(args);
        assertEquals(2, run.exitCode(), run.err());
        assertTrue(run.err().contains(part), run.err());
        assertFalse(run.err().contains("\tat "), run.err());
    }
}

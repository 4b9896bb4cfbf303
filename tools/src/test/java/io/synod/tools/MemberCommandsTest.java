// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.member.Release;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;
import io.synod.tools.cli.Exit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/** A member of three loses its disk, and its machine is replaced, with the commands that an operator types. */
@Tag("slow")
final class MemberCommandsTest
{
    @TempDir
    private Path directory;

    private final List<String> addresses = Processes.addresses(3);
    private final Process[] members = new Process[3];
    private Processes processes;

    @BeforeAll
    static void leaveOutInShortForm()
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
    }

    @BeforeEach
    void start()
    {
        processes = new Processes(directory);
        for (int id = 0; id < 3; id++)
        {
            members[id] = startNode(id, "first");
        }
        Processes.await("no leader", () -> processes.log("first2").contains(" ballot "));
    }

    @AfterEach
    void end()
    {
        processes.close();
    }

    private Process startNode(final int id, final String name, final String... options)
    {
        final String[] args = Steady.arguments("node", "--id", Integer.toString(id), "--members", all(), "--dir",
            directory.resolve(name + "-" + id).toString());
        final String[] whole = Arrays.copyOf(args, args.length + options.length);
        System.arraycopy(options, 0, whole, args.length, options.length);
        return processes.start(name + id, null, whole);
    }

    private String all()
    {
        return String.join(",", addresses);
    }

    private Run member(final String... args)
    {
        final String[] whole = new String[args.length + 3];
        whole[0] = "member";
        System.arraycopy(args, 0, whole, 1, args.length);
        whole[args.length + 1] = "--members";
        whole[args.length + 2] = all();
        return Processes.synod(whole);
    }

    private static void assertSays(final Run run, final int exitCode, final String part)
    {
        assertEquals(exitCode, run.exitCode(), run.out() + run.err());
        assertTrue((run.out() + run.err()).contains(part), run.out() + run.err());
    }

    /** Changes member 1. The command names the voters only if the leader responds at once. */
    private void change(final String command, final String done, final String voters)
    {
        final Run run = member(command, "1");
        assertSays(run, 0, "member 1 " + done);
        if (run.out().contains(done + "; "))
        {
            assertSays(run, 0, done + "; " + voters);
        }
        else
        {
            Processes.awaitOutput(0, voters, "member", "list", "--members", all());
        }
    }

    @Test
    void memberThatLostItsDiskIsReplaced() throws InterruptedException
    {
        Processes.awaitOutput(0, "members 0, 1, 2 vote, so the cluster survives the failure of 1",
            "member", "list", "--members", all());
        members[1].destroyForcibly();
        processes.awaitExit(members[1], "first1");
        Processes.awaitOutput(1, "no process is asking to join as member 1: start it with --join and an empty --dir",
            "member", "replace", "1", "--members", all(), "--timeout", "3s");

        final Process wiped = startNode(1, "wiped");
        assertEquals(2, processes.awaitExit(wiped, "wiped1"), processes.log("wiped1"));
        assertTrue(processes.log("wiped1").contains("run 'synod member replace 1"), processes.log("wiped1"));

        final Process second = startNode(1, "second", "--join");
        Processes.await("it asks", () -> processes.log("second1").contains("needs to be admitted"));
        Processes.awaitOutput(1, "run 'synod member replace 1 --members ...'",
            "doctor", "--members", all(), "--timeout", "500ms", "--pause", "100ms");
        change("replace", "has caught up, and votes", "members 0, 1, 2 vote");
        change("demote", "is a learner", "members 0, 2 vote, so the cluster survives the failure of none");
        Processes.awaitOutput(0, " learner ", "status", "--members", all(), "--timeout", "20s");
        Processes.awaitOutput(0, "learner", "member", "list", "--members", all());
        change("promote", "votes", "members 0, 1, 2 vote");
        assertSays(member("priority", "1", "3"), 0, "member 1 has priority 3");
        assertSays(member("priority", "1", "3"), 0, "member 1 has priority 3");
        Processes.awaitOutput(0, "member 1 has priority 3; members 0, 1, 2 vote",
            "member", "priority", "1", "3", "--members", all());
        assertSays(member("priority", "1", "9"), 2, "priority=9 must be in [0, 8]");
        change("remove", "is removed", "members 0, 2 vote");
        assertEquals(Exit.REMOVED, processes.awaitExit(second, "second1"), processes.log("second1"));
        Processes.awaitOutput(0, "release " + Release.NAME, "status", "--members", all());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.testkit.ClusterLauncher;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;

/** The cluster under test: it starts the members, and runs {@code synod} commands as an operator would. */
public final class Cluster
{
    /** The cluster's key file, in the directory of the run. */
    public static final String KEYS = "cluster.keys";

    private static final int FOUNDERS = 3;
    /** The number of addresses per gateway type. Clients know all of them, and a new member takes a free one. */
    private static final int GATEWAY_ADDRESSES = FOUNDERS + 1;
    private static final int EXIT_REMOVED = 4;

    final ClusterLauncher<JavaProcess> launcher;
    /** Whether the members have a real disk, and their default timeouts and limits. */
    final boolean isProduction;
    private final Shell shell;
    private final List<Member> members = new CopyOnWriteArrayList<>();
    private final Map<String, List<String>> addresses =
        Map.of("etcd", freeAddresses(), "zookeeper", freeAddresses(), "kafka", freeAddresses());
    private Installation installation;

    /** Creates the cluster, but starts no member. */
    public Cluster(final Shell shell, final Installation installation, final boolean isProduction)
    {
        this.isProduction = isProduction;
        this.shell = shell;
        this.installation = installation;
        launcher = new ClusterLauncher<>(shell.directory());
    }

    private static List<String> freeAddresses()
    {
        return Arrays.stream(LoopbackPorts.find(GATEWAY_ADDRESSES)).mapToObj(port -> "127.0.0.1:" + port).toList();
    }

    /** Starts the founding members. The key file must exist. */
    public void found() throws IOException
    {
        for (int i = 0; i < FOUNDERS; i++)
        {
            newMember();
        }
        startAll();
    }

    /** Starts all members. None may be running. */
    public void startAll() throws IOException
    {
        for (final Member member : members)
        {
            member.start();
        }
    }

    /** Prepares the files of a member with a new id, but does not start it. */
    public Member newMember() throws IOException
    {
        final int gatewayIndex = IntStream.range(0, GATEWAY_ADDRESSES)
            .filter(free -> members.stream().noneMatch(member ->
                member.gatewayIndex == free)).findFirst().orElseThrow();
        final int id = launcher.members().size();
        launcher.add(new JavaProcess("member " + id, launcher.logOf(id)));
        final Member member = new Member(id, gatewayIndex, this);
        members.add(member);
        member.copyKeys();
        return member;
    }

    /** A member process that has exited unexpectedly. */
    public Optional<JavaProcess> died()
    {
        return launcher.died();
    }

    /** Sends SIGKILL to all members at once, and waits for their exits. */
    public void killAll()
    {
        shell.note("killing all members");
        launcher.killAll();
    }

    /** Waits until a removed member has exited with the documented exit code, and releases its disk. */
    public void discard(final Member member) throws IOException
    {
        member.awaitExit(EXIT_REMOVED);
        members.remove(member);
        member.disk().release(false);
    }

    public List<Member> members()
    {
        return List.copyOf(members);
    }

    /** The value of {@code --members}. */
    public String memberList()
    {
        return members.stream().map(Member::address).collect(Collectors.joining(","));
    }

    /** All addresses at which a gateway may listen. {@code gateway} is etcd, zookeeper or kafka. */
    public List<String> addresses(final String gateway)
    {
        return addresses.get(gateway);
    }

    /** The Synod version that runs the operator's commands and new members. */
    public Installation installation()
    {
        return installation;
    }

    /** Changes the Synod version that runs the operator's commands and new members. */
    public void install(final Installation version)
    {
        installation = version;
    }

    Shell shell()
    {
        return shell;
    }

    /** Runs {@code synod} with arguments that are separated by spaces. */
    public Outcome local(final String arguments) throws IOException
    {
        return shell.run(installation.synod(List.of(arguments.split(" "))), "synod " + arguments);
    }

    /** Runs {@code synod} against the cluster, with the cluster's key file. */
    public Outcome synod(final String arguments) throws IOException
    {
        return synod(arguments, KEYS);
    }

    /** Runs {@code synod} against the cluster. */
    public Outcome synod(final String arguments, final String keys) throws IOException
    {
        return local(arguments + " --members " + memberList() + " --keys " + keys);
    }

    /** As {@link #synod(String)}, with standard output redirected to a file. */
    public Outcome synodInto(final String file, final String arguments) throws IOException
    {
        final String all = arguments + " --members " + memberList() + " --keys " + KEYS;
        final ProcessBuilder builder = installation.synod(List.of(all.split(" ")));
        builder.command().addAll(0, List.of("sh", "-c", "exec \"$@\" > \"$0\"", file));
        return shell.run(builder, "synod " + all + " > " + file);
    }

    /** Kills all members, and unmounts their disks. */
    public void shutDown(final boolean isDataKept) throws IOException
    {
        killAll();
        for (final Member member : members)
        {
            member.disk().release(isDataKept);
        }
        members.clear();
    }
}

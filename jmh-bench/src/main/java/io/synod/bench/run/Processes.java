// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.bench.load.ClientMain;
import io.synod.bench.load.MemberMain;
import io.synod.bench.load.RunSpec;
import io.synod.bench.system.Contender;
import io.synod.testkit.JavaProcess;

/** The processes of one cluster's members and clients. */
final class Processes implements AutoCloseable
{
    static final Duration START_LIMIT = Duration.ofSeconds(90);
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(90);
    private static final Duration ASK_AGAIN = Duration.ofMillis(5);

    private final RunSpec spec;
    private final Contender contender;
    private final List<String> jvmOptions;
    private final String classPath;
    private final Path specFile;
    private final List<Child> members = new ArrayList<>();
    private final List<Child> others = new ArrayList<>();
    private final Map<Long, String> names = new LinkedHashMap<>();

    /** Starts none yet. The spec names the contender; its directory exists, and is empty. */
    Processes(
        final RunSpec spec, final Contender contender, final List<String> jvmOptions, final String classPath)
    {
        this.spec = spec;
        this.contender = contender;
        this.jvmOptions = jvmOptions;
        this.classPath = classPath;
        specFile = spec.setup().directory().resolve("run.properties");
        spec.write(specFile);
    }

    void startMembers()
    {
        for (int i = 0; i < spec.setup().members(); i++)
        {
            members.add(start(MemberMain.class, "member-" + i, Integer.toString(i)));
        }
        members.forEach(member -> member.await("RUNNING", START_LIMIT));
    }

    /** Restarts a killed member. It may not be running yet when this returns. */
    Child startAgain(final int memberId)
    {
        members.get(memberId).awaitEnd(START_LIMIT.toSeconds());
        members.set(memberId, start(MemberMain.class, "member-" + memberId, Integer.toString(memberId)));
        return members.get(memberId);
    }

    /** Starts clients, waits until they are connected, and tells them to begin. */
    List<Child> startClients(final int count)
    {
        final List<Child> clients = new ArrayList<>();
        for (int i = 0; i < count; i++)
        {
            clients.add(startOther(ClientMain.class, "client-" + i, Integer.toString(i)));
        }
        clients.forEach(client -> client.await("READY", START_LIMIT));
        clients.forEach(client -> client.tell("GO"));
        return clients;
    }

    /** Starts the members and one client, and returns that client when its load has run for the warm-up. */
    Child startLoad(final int warmUpSeconds)
    {
        startMembers();
        final Child client = startClients(1).get(0);
        client.letRun(Duration.ofSeconds(warmUpSeconds));
        return client;
    }

    /** Starts another process that uses the cluster. Its arguments follow the path of the run's file. */
    Child startOther(final Class<?> main, final String name, final String... args)
    {
        final Child other = start(main, name, args);
        others.add(other);
        return other;
    }

    private Child start(final Class<?> main, final String name, final String... args)
    {
        final List<String> all = new ArrayList<>(List.of(specFile.toString()));
        all.addAll(List.of(args));
        final Child child = new Child(
            JavaProcess.command(options(jvmOptions, contender), classPath, main.getName(), all.toArray(String[]::new)),
            spec.setup().directory().resolve(name + ".log"));
        names.put(child.process().pid(), name);
        return child;
    }

    private static List<String> options(final List<String> jvmOptions, final Contender contender)
    {
        // The script names the file with the flags that it gives to every member.
        final Stream<String> shipped = Stream.ofNullable(System.getProperty("synod.bench.flags"))
            .filter(file -> BenchOptions.isSynod(contender.name())).map(file -> "-XX:Flags=" + file);
        return Stream.of(shipped, jvmOptions.stream(), contender.jvmOptions().stream()).flatMap(each -> each).toList();
    }

    /** Every flag that a member's or client's JVM gets, including those that it takes from the environment. */
    static String describeFlags(final List<String> jvmOptions, final Contender contender)
    {
        final List<String> command = JavaProcess.command(options(jvmOptions, contender), "", "").command();
        final StringBuilder flags = new StringBuilder("`");
        flags.append(String.join(" ", command.subList(1, command.lastIndexOf("-cp")))).append('`');
        for (final String variable : List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS"))
        {
            if (System.getenv(variable) != null)
            {
                flags.append(", `").append(variable).append('=').append(System.getenv(variable)).append('`');
            }
        }
        return flags.toString();
    }

    List<Child> members()
    {
        return Collections.unmodifiableList(members);
    }

    /** The names of all processes that were started, by process id. */
    Map<Long, String> names()
    {
        return Collections.unmodifiableMap(names);
    }

    long membersCpuNs()
    {
        return members.stream().mapToLong(member -> member.cpuTime().toNanos()).sum();
    }

    /** CPU time that the JIT compilers of all processes have used. */
    long compilersNs()
    {
        return Stream.concat(members.stream(), others.stream()).mapToLong(Child::compilersNs).sum();
    }

    /** Bytes that the threads of each member have allocated in its heap so far. */
    long[] membersAllocated()
    {
        members.forEach(member -> member.tell(MemberMain.ALLOCATED));
        return members.stream().mapToLong(member -> Long.parseLong(member.await("", START_LIMIT))).toArray();
    }

    /** Waits until a member reports that it leads, and returns its id. */
    int awaitLeader()
    {
        final long deadlineNs = System.nanoTime() + LEADER_LIMIT.toNanos();
        while (System.nanoTime() - deadlineNs < 0)
        {
            for (int i = 0; i < members.size(); i++)
            {
                members.get(i).tell("leads?");
                if ("true".equals(members.get(i).await("", START_LIMIT)))
                {
                    return i;
                }
            }
            members.get(0).letRun(ASK_AGAIN);
        }
        throw new RunFailure("no member leads");
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(others);
        // Stop all at once, or each leader would hand over to a member that is about to stop too.
        members.parallelStream().forEach(Child::close);
    }
}

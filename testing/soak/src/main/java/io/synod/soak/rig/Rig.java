// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.soak.cluster.Cluster;
import io.synod.soak.cluster.Installation;
import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.cluster.Shell;
import io.synod.soak.ledger.Ledger;
import io.synod.soak.ledger.Loss;
import io.synod.soak.workloads.Application;
import io.synod.soak.workloads.Grant;
import io.synod.soak.workloads.Parallel;
import io.synod.soak.workloads.SoakTopic;
import io.synod.soak.workloads.Tickets;
import io.synod.soak.workloads.Workload;
import io.synod.testkit.ClusterLauncher;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.MariaDb;
import io.synod.testkit.Postgres;
import io.synod.testkit.TestDatabase;

/**
 * Everything that a procedure of the soak test acts on: the cluster, the databases, the application that runs the
 * workloads, and the ledger that accounts for every record.
 */
public final class Rig
{
    private static final Pattern LEADER = Pattern.compile("(?m)^(\\d+)=\\S+  leads");
    private static final Pattern LOG = Pattern.compile("\"name\":\"([^\"]+)\",\"id\":(\\d+)");
    /** How long a member may take to notice a full disk or a missing log. */
    private static final Duration DETECTION = Duration.ofSeconds(20);

    private final Shell shell;
    private final Cluster cluster;
    private final Installation tested;
    private final Installation release;
    private final Random random;
    private final Conditions conditions;
    private final Ledger ledger = new Ledger();
    private final Set<SoakTopic> topics = new LinkedHashSet<>(List.of(SoakTopic.ORDERS));
    private final Map<String, TestDatabase> databases = new ConcurrentHashMap<>();
    private final ClusterLauncher<ClientProcess> applications;
    private Installation clientVersion;
    private ClientProcess clients;
    private ClientProcess oldReaders;
    private int names;

    /**
     * Creates the rig without starting anything. The cluster will be founded with the version {@code first}, and may be
     * upgraded to {@code tested}. One process of consumers keeps the version {@code release}.
     */
    public Rig(
        final Shell shell, final Installation first, final Installation tested, final Installation release,
        final Random random, final Conditions conditions)
    {
        this.shell = shell;
        this.tested = tested;
        this.release = release;
        this.random = random;
        this.conditions = conditions;
        cluster = new Cluster(shell, first, conditions.isProduction());
        applications = new ClusterLauncher<>(shell.directory());
        clientVersion = first;
    }

    public void start() throws Exception
    {
        Parallel.forEach(List.of("postgres", "mariadb"),
            name -> databases.put(name, name.equals("postgres") ? Postgres.launch() : MariaDb.launch()));
        // Let the synod script create its class data sharing archive, which speeds up all later commands.
        cluster.local("doctor --help").orThrow();
        cluster.local("keys new " + Cluster.KEYS).orThrow();
        issueAll();
        cluster.found();
        awaitHealthy();
        Parallel.forEach(Workload.all().stream().flatMap(workload -> workload.creationCommands().stream()).toList(),
            command -> synod(command + " --timeout 120s"));
        create(SoakTopic.CLICKS);
        if (conditions.hasLoad())
        {
            create(SoakTopic.VISITS);
        }
        if (conditions.hasTransactions())
        {
            for (final SoakTopic topic : SoakTopic.WITH_TRANSACTIONS)
            {
                create(topic);
            }
        }
        synod("log create " + Tickets.LOG + " --machine " + Tickets.LOG + " --snapshot-interval 64k --timeout 120s");
        // The query fails until the service is active.
        await(() -> problemOf(cluster.synod("call caller --log " + Tickets.LOG)));
        clients = launch(clientVersion, false);
        clients.require("create");
        oldReaders = launch(release, true);
        clients.require("start");
        oldReaders.require("start");
    }

    /** Creates a topic as its users would. */
    public void create(final SoakTopic topic) throws Exception
    {
        if (topic.isKafka())
        {
            kafka().create(topic);
        }
        else
        {
            synod(topic.creation() + " --timeout 120s");
        }
        topics.add(topic);
    }

    /** Ends all processes. */
    public void shutDown(final boolean isDataKept) throws IOException
    {
        applications.killAll();
        cluster.shutDown(isDataKept);
        databases.values().forEach(TestDatabase::close);
    }

    private static List<Grant> grants()
    {
        return Stream.concat(Stream.of(Grant.CREATOR, Grant.AUDITOR),
            Workload.all().stream().flatMap(workload -> workload.grants().stream())).distinct().toList();
    }

    /** Creates or replaces the key files of all workloads. */
    public void issueAll() throws Exception
    {
        Parallel.forEach(grants(), this::issue);
    }

    /** Creates or replaces a client's key file. */
    public void issue(final Grant grant) throws IOException
    {
        final String file = grant.name() + ".new";
        cluster.local("keys client " + grant.name() + " --from " + Cluster.KEYS + " " + grant.rights() + " " + file)
            .orThrow();
        Files.move(shell.directory().resolve(file), shell.directory().resolve(grant.file()),
            StandardCopyOption.ATOMIC_MOVE);
    }

    private ClientProcess launch(final Installation version, final boolean isOld) throws IOException
    {
        final String name = newName("app");
        final Map<String, Object> settings = new HashMap<>(Map.of("instance", name, "members", cluster.memberList(),
            "etcd", String.join(",", cluster.addresses("etcd")),
            "zookeeper", String.join(",", cluster.addresses("zookeeper")),
            "kafka", String.join(",", cluster.addresses("kafka")),
            "postgres", databases.get("postgres").url(), "mariadb", databases.get("mariadb").url()));
        settings.putAll(Map.of("old", isOld, "defaults", conditions.isProduction(), "load", conditions.hasLoad(),
            "transactions", conditions.hasTransactions(), "lastRelease", version.isLastRelease()));
        final List<String> options = new ArrayList<>(List.of("-Xmx256m", "-Xmn16m", "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError", "-XX:+DisplayVMOutputToStderr",
            "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote", "-XX:+UseTransparentHugePages"));
        settings.forEach((key, value) -> options.add("-Dsoak." + key + "=" + value));
        // Take Synod's jars from the client version. Keep this module's classes and the third-party libraries.
        final String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !Path.of(entry).getFileName().toString().startsWith("synod-"))
            .collect(Collectors.joining(File.pathSeparator, version.clientClassPath() + File.pathSeparator, ""));
        final ProcessBuilder builder = JavaProcess.command(options, classPath, Application.class.getName());
        // The application has many more busy threads than a member, and would starve the members on a slow machine.
        builder.command().addAll(0, List.of("nice", "-n", "5"));
        if (conditions.isProduction())
        {
            Shell.useFineTimers(builder);
        }
        builder.directory(shell.directory().toFile()).redirectError(shell.directory().resolve(name + ".log").toFile());
        final ClientProcess process = applications.start(applications.add(new ClientProcess(name, ledger)), builder);
        process.readReports(shell.directory().resolve(name + ".events"));
        return process;
    }

    /** Starts one more process of the application. The caller kills it. */
    public ClientProcess startClients() throws IOException, InterruptedException
    {
        final ClientProcess process = launch(clientVersion, false);
        process.require("start");
        return process;
    }

    /** Starts the application again after it has been killed. The new process uses the cluster's version of Synod. */
    public void restartClients(final String... ordersBeforeStart) throws IOException, InterruptedException
    {
        clientVersion = cluster.installation();
        clients = launch(clientVersion, false);
        for (final String order : ordersBeforeStart)
        {
            clients.require(order);
        }
        clients.require("start");
    }

    /** The topics that have been created. */
    public List<SoakTopic> topics()
    {
        return List.copyOf(topics);
    }

    public ClientProcess clients()
    {
        return clients;
    }

    List<ClientProcess> clientProcesses()
    {
        return List.of(clients, oldReaders);
    }

    public Conditions conditions()
    {
        return conditions;
    }

    public Gateways kafka()
    {
        return new Gateways(
            String.join(",", cluster.addresses("kafka")), shell.directory().resolve(Grant.CREATOR.file()));
    }

    public Cluster cluster()
    {
        return cluster;
    }

    public Installation tested()
    {
        return tested;
    }

    /** The database named postgres or mariadb. */
    public TestDatabase database(final String name)
    {
        return databases.get(name);
    }

    /** The seeded generator for all random choices of the procedures. */
    public Random random()
    {
        return random;
    }

    /** The shell, which writes the transcript and runs other programs. */
    public Shell shell()
    {
        return shell;
    }

    public Ledger ledger()
    {
        return ledger;
    }

    /** A name that this run has not used. */
    public String newName(final String prefix)
    {
        names++;
        return prefix + names;
    }

    /** Runs a {@code synod} command that must succeed, and returns its output. */
    public String synod(final String arguments) throws IOException
    {
        return cluster.synod(arguments).orThrow();
    }

    /** Like {@link #synod}, but repeats the command while its rejection tells the operator to do so. */
    public void synodWhenAccepted(final String arguments) throws Exception
    {
        await(() ->
        {
            final Outcome outcome = cluster.synod(arguments);
            if (!outcome.isRejectedForNow())
            {
                outcome.orThrow();
            }
            return problemOf(outcome);
        });
    }

    /** Removes a member from the cluster, and discards its machine once its process has exited. */
    public void remove(final Member member) throws Exception
    {
        member.process().expectExit();
        // Members truncate at different times, so this one may be the last to delete its oldest commands.
        synodWhenAccepted("member remove " + member.id() + " --allow-loss");
        cluster.discard(member);
    }

    /** Runs {@code synod log drop} or {@code synod topic drop}, and tells the ledger what is lost. */
    public void drop(final String kind, final String name) throws IOException
    {
        if (kind.equals("topic") || name.endsWith("/groups"))
        {
            ledger.announceLostOffsets(name.replace("/groups", ""));
        }
        final long fromNs = System.nanoTime();
        shell.print("  " + synod(kind + " drop " + name + " --timeout 120s").strip().replace("\n", "\n            "));
        ledger.announce(Loss.drop(kind.equals("topic") ? name + "/" : name, fromNs, System.nanoTime()));
    }

    public int idOf(final String log) throws IOException
    {
        return logIds().get(log);
    }

    /** The ids of the named logs, by name. */
    public Map<String, Integer> logIds() throws IOException
    {
        return LOG.matcher(synod("log list --json")).results()
            .collect(Collectors.toMap(log -> log.group(1), log -> Integer.valueOf(log.group(2))));
    }

    public Member leader() throws Exception
    {
        final List<Member> found = new ArrayList<>();
        await(() ->
        {
            final Outcome list = cluster.synod("member list");
            LEADER.matcher(list.output()).results().map(match -> Integer.parseInt(match.group(1)))
                .forEach(id -> cluster.members().stream().filter(member -> member.id() == id).forEach(found::add));
            return found.isEmpty() ? List.of(list.toString()) : List.of();
        });
        return found.get(0);
    }

    public Member anyMember()
    {
        return cluster.members().get(random.nextInt(cluster.members().size()));
    }

    /** Lets the workloads run for a random time between two numbers of seconds. */
    public void idle(final int leastSeconds, final int mostSeconds) throws InterruptedException
    {
        Thread.sleep(leastSeconds * 1000L + random.nextInt((mostSeconds - leastSeconds) * 1000 + 1));
    }

    /** Waits until {@code synod doctor} reports no problem. */
    public void awaitHealthy() throws Exception
    {
        await(() -> problemOf(cluster.synod("doctor --timeout 5s --pause 500ms")));
    }

    /** Waits until no named log is being created or moved. */
    public void awaitNoMoves() throws Exception
    {
        await(() ->
        {
            final Outcome list = cluster.synod("log list");
            return list.output().matches("(?s).* (moving|creating) .*") ? List.of(list.toString()) : problemOf(list);
        });
    }

    /** Waits until each log whose name contains the text has acknowledged a record that is sent from now on. */
    public void awaitNewRecords(final String log) throws Exception
    {
        final long nowNs = System.nanoTime();
        await(() -> ledger.silentSince(nowNs).stream().filter(line -> line.contains(log)).toList());
    }

    /** Records a violation unless {@code synod doctor} names these dead or paused members at once. */
    public void expectDown(final List<Member> members) throws IOException, InterruptedException
    {
        expectFindings(Duration.ZERO,
            members.stream().map(member -> "member " + member.id() + " at \\S+ does not answer").toList());
    }

    /** Like {@link #expectFindingSoon}, for members with full disks. */
    public void expectFull(final List<Member> members) throws IOException, InterruptedException
    {
        expectFindings(DETECTION, members.stream()
            .map(member -> "member " + member.id() + " (has a full disk|is low on disk space)").toList());
    }

    /** Records a violation unless {@code synod doctor} soon has a finding that begins with a regular expression. */
    public void expectFindingSoon(final String pattern) throws IOException, InterruptedException
    {
        expectFindings(DETECTION, List.of(pattern));
    }

    private void expectFindings(final Duration delay, final List<String> patterns)
        throws IOException, InterruptedException
    {
        final long deadlineNs = System.nanoTime() + delay.toNanos();
        while (true)
        {
            final boolean isLast = System.nanoTime() - deadlineNs >= 0;
            final Outcome doctor = cluster.synod("doctor --timeout 2s --pause 500ms");
            if (patterns.stream().allMatch(doctor::hasFinding))
            {
                return;
            }
            if (isLast)
            {
                ledger.violate("doctor does not name the fault " + patterns, doctor);
                return;
            }
            Thread.sleep(1000);
        }
    }

    /** The command's failure as a list of problems for {@link #await}; empty if it succeeded. */
    public static List<String> problemOf(final Outcome outcome)
    {
        return outcome.isSuccess() ? List.of() : List.of(outcome.toString());
    }

    /** Repeats a check until it finds no problem. Fails if that takes too long, or if a process dies. */
    public void await(final Callable<List<String>> check) throws Exception
    {
        final Duration timeout = conditions.patience();
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        long pauseMs = 500;
        for (List<String> problems = check.call(); !problems.isEmpty(); problems = check.call())
        {
            requireNoDeaths();
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new IllegalStateException(
                    "after " + timeout.toSeconds() + " s:\n" + String.join("\n", problems).indent(2).stripTrailing());
            }
            Thread.sleep(pauseMs);
            pauseMs = Math.min(pauseMs + 250, 4000);
        }
    }

    void requireNoDeaths()
    {
        cluster.died().or(applications::died).ifPresent(dead ->
            {
                throw new IllegalStateException("a process has died:" + dead);
            });
    }
}

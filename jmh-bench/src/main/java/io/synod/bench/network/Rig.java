// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.sun.security.auth.module.UnixSystem;

import io.synod.bench.load.Child;
import io.synod.bench.load.RunFailure;

/**
 * An emulated wide-area network for {@code synod bench network}. It has six hosts, each a network namespace:
 * <ul>
 * <li>hosts 0 to 2 run the members, each in a separate region;
 * <li>host 3, {@link #NEAR}, is for a client, and has a direct link to host 0;
 * <li>host 4 is a NAT router in a fourth region;
 * <li>host 5, {@link #PRIVATE}, is for a client behind that router.
 * </ul>
 * Traffic between regions passes through the relay, a process that adds delay, loss and bandwidth limits. Nothing
 * changes in the machine's own namespace, and the hosts vanish when their processes exit.
 */
public final class Rig implements AutoCloseable
{
    /** The number of members, whose ids are also their host numbers. */
    public static final int MEMBERS = 3;
    /** The host for a client in member 0's region. */
    public static final int NEAR = 3;
    /** The host for a client behind NAT. It has no network until {@link #renewNat} is first called. */
    public static final int PRIVATE = 5;

    static final int HOSTS = 6;

    private static final int ROUTER = 4;
    private static final String SUBNET = "10.79.0.";
    private static final int NAT_PORTS = 1000;
    private static final Map<String, String> PACKAGES = Map.of(
        "cc", "gcc and libc6-dev", "ip", "iproute2", "nsenter", "util-linux", "nft", "nftables", "ethtool", "ethtool",
        "etcd", "etcd-server");

    /** The process of {@code relay.c}, which owns the hosts' namespaces and carries packets between them. */
    private final Child relay;
    /** For each host, the relay's file descriptor of its namespace. */
    private final String[] descriptors;
    private int natRenewals;

    private Rig(final Child relay)
    {
        this.relay = relay;
        descriptors = relay.await("", Child.TIMEOUT).split(" ");
    }

    /**
     * Returns the reason why this machine cannot run a rig; empty if it can. {@code programs} lists any additional
     * programs that the caller needs: nft, ethtool or etcd.
     */
    public static Optional<String> obstacle(final List<String> programs)
    {
        if (!Files.exists(Path.of("/proc/self/ns/net")) || new UnixSystem().getUid() != 0)
        {
            return Optional.of("needs root on Linux, to create network namespaces");
        }
        return Stream.concat(Stream.of("cc", "ip", "nsenter"), programs.stream())
            .filter(program -> Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .noneMatch(directory -> Files.isExecutable(Path.of(directory, program))))
            .map(program -> "needs the program " + program + " (on Debian, install " + PACKAGES.get(program) + ")")
            .findFirst();
    }

    /** Creates the hosts, with unimpaired links. The relay is compiled into the directory. */
    public static Rig create(final Path directory) throws IOException
    {
        final Path source = directory.resolve("relay.c");
        final String program = directory.resolve("relay").toString();
        try (InputStream resource = Rig.class.getResourceAsStream("relay.c"))
        {
            Files.write(source, resource.readAllBytes());
        }
        run(new ProcessBuilder("cc", "-std=c11", "-O2", "-Wall", "-Werror", "-o", program, source.toString()));
        final Rig rig = new Rig(
            Child.launch(new ProcessBuilder(program, Integer.toString(HOSTS)), directory.resolve("relay.log")));
        try
        {
            for (int host = 0; host < HOSTS; host++)
            {
                rig.run(host, "ip link set lo up");
            }
            for (int host = 0; host <= ROUTER; host++)
            {
                rig.run(host, "ip address add " + address(host) + "/24 dev wan");
                rig.run(host, "ip link set wan txqueuelen 20000 up");
            }
            rig.wire(0, NEAR);
            return rig;
        }
        catch (final RunFailure ex)
        {
            rig.close();
            throw ex;
        }
    }

    /** Returns the IP address of a host other than {@link #PRIVATE}. */
    public static String address(final int host)
    {
        return SUBNET + (host + 1);
    }

    /** Makes a command run on a host, and returns the same builder. */
    public ProcessBuilder on(final int host, final ProcessBuilder builder)
    {
        return builder.command(Stream.concat(
            Stream.of("nsenter", "--net=" + namespace(host)), builder.command().stream()).toList());
    }

    /** Applies the delay, loss and limits of {@code shape} to all links between regions. */
    public void shape(final Shape shape)
    {
        for (int from = 0; from <= ROUTER; from++)
        {
            for (int to = 0; to <= ROUTER; to++)
            {
                relay.ask("link " + from + " " + to + " " + shape.roundTripMs() * 500 + " " + shape.lossPercent() +
                    " " + shape.megabits() + " " + shape.maxPacket());
            }
        }
    }

    public Traffic traffic()
    {
        return new Traffic(Stream.of(relay.ask("count").split(" ")).mapToLong(Long::parseLong).toArray());
    }

    public long relayCpuNs()
    {
        return relay.cpuNs();
    }

    /** Selects the congestion control of new TCP connections between the members' hosts, such as "cubic". */
    public void useTcp(final String algorithm)
    {
        for (int host = 0; host < MEMBERS; host++)
        {
            run(host, "ip route replace " + SUBNET + "0/24 dev wan congctl " + algorithm);
        }
    }

    /**
     * Permanently replaces the relay between the members and {@link #NEAR} with veth pairs. Their segmentation and
     * receive offloads are off, so that every packet crosses separately, as on a wire.
     */
    public void bypassRelay()
    {
        for (int a = 0; a <= NEAR; a++)
        {
            for (int b = a + 1; b <= NEAR; b++)
            {
                if (a != 0 || b != NEAR)
                {
                    wire(a, b);
                }
                run(a, "ethtool -K to" + b + " tso off gso off gro off tx-udp-segmentation off");
                run(b, "ethtool -K to" + a + " tso off gso off gro off tx-udp-segmentation off");
            }
        }
    }

    /** Starts the NAT, or makes it forget its mappings and use other ports, as a router does when it restarts. */
    public void renewNat()
    {
        if (natRenewals == 0)
        {
            addVeth(ROUTER, PRIVATE);
            run(ROUTER, "ip address add 192.168.79.1/24 dev to" + PRIVATE);
            run(PRIVATE, "ip address add 192.168.79.2/24 dev to" + ROUTER);
            run(PRIVATE, "ip route add " + SUBNET + "0/24 via 192.168.79.1");
            run(on(ROUTER, new ProcessBuilder("sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward")));
        }
        final int firstPort = 10_000 + NAT_PORTS * (natRenewals++ % 20);
        // Linux forgets the masqueraded connections of a device that goes down.
        run(ROUTER, "ip link set wan down");
        run(ROUTER, "nft flush ruleset ; add table ip nat ; " +
            "add chain ip nat out { type nat hook postrouting priority 100 ; } ; " +
            "add rule ip nat out oifname wan ip protocol udp counter masquerade to :" +
            firstPort + "-" + (firstPort + NAT_PORTS - 1));
        run(ROUTER, "ip link set wan up");
    }

    /** Returns the number of mappings that the NAT has created since {@link #renewNat}. */
    public int natMappings()
    {
        return Integer.parseInt(run(ROUTER, "nft list chain ip nat out").replaceAll("(?s).*packets (\\d+).*", "$1"));
    }

    private void wire(final int a, final int b)
    {
        addVeth(a, b);
        run(a, "ip route add " + address(b) + " dev to" + b + " src " + address(a));
        run(b, "ip route add " + address(a) + " dev to" + a + " src " + address(b));
    }

    private void addVeth(final int a, final int b)
    {
        run(a, "ip link add to" + b + " type veth peer name to" + a + " netns " + namespace(b));
        run(a, "ip link set to" + b + " up");
        run(b, "ip link set to" + a + " up");
    }

    /** Returns a path that {@code ip} and {@code nsenter} accept as the host's network namespace. */
    private String namespace(final int host)
    {
        return "/proc/" + relay.process().pid() + "/fd/" + descriptors[host];
    }

    private String run(final int host, final String command)
    {
        return run(on(host, new ProcessBuilder(command.split(" "))));
    }

    /** Returns a program's output, or throws an exception that contains it if the program fails. */
    private static String run(final ProcessBuilder builder)
    {
        try
        {
            final Process process = builder.redirectErrorStream(true).start();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.onExit().join().exitValue() != 0)
            {
                throw new RunFailure("'" + String.join(" ", builder.command()) + "' failed: " + output);
            }
            return output;
        }
        catch (final IOException ex)
        {
            throw new RunFailure(ex.getMessage());
        }
    }

    @Override
    public void close()
    {
        relay.kill();
        relay.close();
    }
}

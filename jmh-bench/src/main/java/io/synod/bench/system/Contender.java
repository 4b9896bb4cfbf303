// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * A replicated system that the benchmarks can put under load. An implementation defines how to run one member and how
 * to connect a client, and is found by {@link java.util.ServiceLoader}. Each member and each client is a separate
 * process with its own instance of this interface.
 */
public interface Contender
{
    /**
     * The name of a boolean option in {@link ClusterSetup#options}. If it is true, clients write their data once, and
     * the load consists of reads.
     */
    String READS = "bench.reads";

    /**
     * The name of an option in {@link ClusterSetup#options}, whose value is ignored. With it, a {@linkplain #isBroker
     * broker}'s client only appends, to a single partition, which {@link #subscribe} reads.
     */
    String BROADCAST = "bench.broadcast";

    /** Looks for a contender among the classes of a loader. */
    static Optional<Contender> find(final String name, final ClassLoader loader)
    {
        return ServiceLoader.load(Contender.class, loader).stream().map(ServiceLoader.Provider::get)
            .filter(each -> each.name().equals(name)).findFirst();
    }

    /** Name on the command line and in the tables: lower case, with hyphens. */
    String name();

    /** JVM options that its members and clients need, in addition to the common ones. */
    default List<String> jvmOptions()
    {
        return List.of();
    }

    /** Whether the system supports {@link #startMember} and {@link #connect}. */
    default boolean hasServers()
    {
        return true;
    }

    /** Whether the cluster survives the death of its leader. If not, failover is not measured. */
    default boolean survivesItsLeader()
    {
        return true;
    }

    /** Whether the system can only be measured with one command in flight, from one client. */
    default boolean takesOneAtATime()
    {
        return false;
    }

    /** Whether the system supports {@link ClusterSetup.FailOver#EQUAL}. */
    default boolean hasEqualTimeouts()
    {
        return false;
    }

    /** Returns why the system cannot run with the options of {@link ClusterSetup}, such as a missing program. */
    default Optional<String> obstacle(final Map<String, String> options)
    {
        return Optional.empty();
    }

    /** Whether this is another project's message broker, which broadcasts with its own default durability. */
    default boolean isBroker()
    {
        return false;
    }

    /** Whether the system supports {@link #subscribe}. */
    default boolean hasSubscribers()
    {
        return false;
    }

    /** Whether a subscriber can start at a command that was appended earlier. */
    default boolean canReplay()
    {
        return hasSubscribers();
    }

    /** Describes the chosen settings in one line for the report, in the system's own notation. */
    String settings(ClusterSetup setup);

    /** Starts a member in this process; ids count from 0. May return before the member has connected to others. */
    Member startMember(ClusterSetup setup, int memberId) throws Exception;

    /** Connects a client for one thread. Returns when commands can be offered, or fails after a minute. */
    Client connect(ClusterSetup setup) throws Exception;

    /**
     * Starts a subscriber for each handler. The cluster has had only one client, so the numbers of its commands are
     * also their positions in the log, counted from 0.
     *
     * @param processId   selects the ports of this process; see {@link ClusterSetup#port}.
     * @param firstNumber the number of the first command to deliver.
     */
    default Subscribers subscribe(
        final ClusterSetup setup, final int processId, final long firstNumber,
        final List<? extends Subscribers.Handler> handlers) throws Exception
    {
        throw new UnsupportedOperationException(name() + " has no subscribers");
    }
}

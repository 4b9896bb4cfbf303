// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.util.List;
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

    /** Describes the chosen settings in one line for the report, in the system's own notation. */
    String settings(ClusterSetup setup);

    /** Starts a member in this process; ids count from 0. May return before the member has connected to others. */
    Member startMember(ClusterSetup setup, int memberId) throws Exception;

    /** Connects a client for one thread. Returns when commands can be offered, or fails after a minute. */
    Client connect(ClusterSetup setup) throws Exception;
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.util.List;

/**
 * A replicated system that can be put under load: how to run one member of it, and how to connect a client. Found by
 * {@link java.util.ServiceLoader}. Members and clients are processes of their own; each makes its own instance.
 */
public interface Contender
{
    /** An option of the setup: {@code true} if clients read what they have written once, instead of writing. */
    String READS = "bench.reads";

    /** Name on the command line and in the tables: lower case, with hyphens. */
    String name();

    /** Options that the JVMs of its members and clients need beside those that all get. */
    default List<String> jvmOptions()
    {
        return List.of();
    }

    /** Whether others go on when its leader dies. Without a protocol they cannot, and there is nothing to measure. */
    default boolean survivesItsLeader()
    {
        return true;
    }

    /** Whether it can only be measured with one command in flight, from one client. */
    default boolean takesOneAtATime()
    {
        return false;
    }

    /** Whether it implements {@link ClusterSetup.FailOver#EQUAL}. */
    default boolean hasEqualTimeouts()
    {
        return false;
    }

    /** What was chosen where the system leaves a choice, as its users would write it: one line for the report. */
    String settings(ClusterSetup setup);

    /** Starts a member in this process; ids count from 0. It need not have found the others when this returns. */
    Member startMember(ClusterSetup setup, int memberId) throws Exception;

    /** Connects a client for one thread. Returns when commands can be offered, or fails after a minute. */
    Client connect(ClusterSetup setup) throws Exception;
}

// SPDX-License-Identifier: Apache-2.0
/** Simulated clusters, clusters of processes, and checkers of histories. */
module io.synod.simulator
{
    requires transitive io.synod.node;
    requires com.google.common.jimfs;
    requires io.synod.codecs;
    requires io.synod.testkit;

    exports io.synod.linearizability;
    exports io.synod.processes;
    exports io.synod.serializability;
    exports io.synod.simulation;
    exports io.synod.simulator;
    exports io.synod.simulator.plan;
    exports io.synod.testing;
}

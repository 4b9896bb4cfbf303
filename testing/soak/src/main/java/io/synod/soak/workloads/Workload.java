// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;
import java.util.Map;

import io.synod.NamedLogs;
import io.synod.node.SynodClient;
import io.synod.soak.ledger.RecoveryReport;

/** A set of clients that use one feature of Synod throughout the soak test. List each new workload in {@link #all}. */
public interface Workload
{
    static List<Workload> all()
    {
        return List.of(new MainLog(), new NamedStore(), new Orders(), new Processor(), new Bank(), new Sink(),
            new BankReports(), new XaTransfers(), new EtcdKeys(), new ZooKeeperNodes(), new Imports(),
            new DeadLetters(), new Copies(), new Outbox(), new KafkaClicks(), new Tickets(), new KafkaPayments(),
            new Visits());
    }

    /** The credentials of this workload's clients, with the least rights that the manual requires. */
    default List<Grant> grants()
    {
        return List.of();
    }

    /** The arguments of the {@code synod} commands that create this workload's logs and topics. */
    default List<String> creationCommands()
    {
        return List.of();
    }

    /** Creates, once, the objects that no {@code synod} command can create. */
    default void create(final Application application, final NamedLogs logs) throws Exception
    {
        // Most workloads need nothing.
    }

    /** Registers the workload's consumers with the ledger, and starts its tasks. */
    void start(Application application) throws Exception;

    /**
     * The logs whose drop, restore or recovery may stop this workload's tasks. A name with a final slash stands for all
     * logs of a topic or store. Clients of gateways list none, because they must continue.
     */
    default List<String> logs()
    {
        return List.of();
    }

    /** Restarts the Kafka clients of a topic, or all of them if the name is empty. */
    default void replaceKafkaClients(final String topic)
    {
        // Most workloads have none.
    }

    /** Checks the data against the report of a recovery, and corrects it. The tasks have not started yet. */
    default void correct(final SynodClient auditor, final RecoveryReport report) throws Exception
    {
        // Most workloads write to one log at a time.
    }

    /**
     * Reads back all that the workload has stored. Returns the record ids, keyed by the name of their stream. Records
     * that a consumer has copied elsewhere are keyed by the consumer's name.
     */
    Map<String, List<String>> audit(Application application, SynodClient auditor) throws Exception;
}

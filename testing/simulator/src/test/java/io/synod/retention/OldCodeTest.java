// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.Versioned;
import io.synod.diagnosis.VersionDiagnosis;
import io.synod.machine.MachineVersions;
import io.synod.machine.ServiceStates;
import io.synod.node.ClusterAdmin;
import io.synod.simulator.mutant.TestScript;
import io.synod.support.ServiceBuild;
import io.synod.support.upgrade.PreviousSchemas;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.VersionDetails;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** When the old code of a service may be deleted, and how long a member without it waits for a snapshot. */
public final class OldCodeTest
{
    private final MachineVersions versions = new MachineVersions(new SinceVersionTwo());
    private final ServiceStates services = new ServiceStates(new SinceVersionTwo(), versions);
    private final DeletedCodeWait wait = new DeletedCodeWait((SnapshotSource)Proxy.newProxyInstance(
        SnapshotSource.class.getClassLoader(), new Class<?>[] {SnapshotSource.class},
        (source, method, arguments) -> method.getReturnType() == long.class ? Long.valueOf(0) : services));

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(OldCodeTest.class);
    }

    private static final class SinceVersionTwo implements ReplicatedStateMachine, Versioned
    {
        @Override
        public int version()
        {
            return 2;
        }

        @Override
        public ServiceBuild serviceBuild()
        {
            return new ServiceBuild(new byte[0], 2, null, PreviousSchemas.of(schema()));
        }

        @Override
        public void onVersion(final int version)
        {
            // It has no state.
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // It has no state.
        }
    }

    @Test
    void aMemberWaitsOnlyAsLongAsASnapshotMakesProgress()
    {
        versions.mayWaitForSnapshot(true);
        assertFalse(versions.checkWaitsAt(0, 2));
        assertTrue(versions.checkWaitsAt(0, 1));
        wait.work(0, 0, true);
        wait.work(DeletedCodeWait.PATIENCE_NS, 100, true);
        assertTrue(versions.checkWaitsAt(0, 1));
        wait.work(2 * DeletedCodeWait.PATIENCE_NS, 100, true);
        assertFalse(versions.checkWaitsAt(0, 1));
    }

    @Test
    void aReplicaStaysAwakeUntilItHasRestoredASnapshot()
    {
        versions.mayWaitForSnapshot(true);
        assertTrue(wait.isPossible(1));
        assertTrue(versions.checkWaitsAt(0, 1));
        versions.restore(Map.of(0L, 2));
        assertFalse(wait.isWaiting() || wait.isPossible(1));
    }

    @Test
    void oldCodeIsNeededUntilEveryMemberReportsOtherwise()
    {
        assertTrue(statusWith(2, 1, 2).contains("before version 2 is still needed by member 1"));
        assertTrue(statusWith(2, 2).contains("is still needed by member 2"));
        assertTrue(statusWith(2, 2, 2).contains("is no longer needed"));
        assertFalse(statusWith(0, 0, 0).contains("needed"));
    }

    @Test
    void theStatusPageShowsWhetherOldCodeIsNeeded()
    {
        assertTrue(diagnosisWith(2, 1, 2).table().toString().contains("is still needed by member 1"));
        assertTrue(diagnosisWith(2, 2, 2).table().toString().contains("is no longer needed"));
    }

    @Test
    void theTableOfVersionsDoesNotQuoteTheStateAfterAFailedTrial()
    {
        final MemberStatus status = new MemberStatus();
        status.peers.add(new MemberStatus.Peer(0, true, 0, 0, 0, 0));
        status.versions.add(new MachineVersion("", "", 2, 1, 1, true));
        status.alarms.add(new Alarm(AlarmKind.MIGRATION_FAILS, 0, "no account ann"));
        final VersionDiagnosis diagnosis = new VersionDiagnosis(
            List.of(new ClusterAdmin.Answer(new MemberAddress(0, "127.0.0.1", 20_000), null, status)));
        final String table = diagnosis.table().toString();
        assertTrue(diagnosis.lines().toString().contains("no account ann"));
        assertTrue(table.contains("a trial migration has failed") && !table.contains("no account ann"), table);
    }

    private static String statusWith(final int... stored)
    {
        return diagnosisWith(stored).lines().toString();
    }

    /** The arguments are the versions in the oldest snapshots of those of three members that respond. */
    private static VersionDiagnosis diagnosisWith(final int... stored)
    {
        return new VersionDiagnosis(IntStream.range(0, stored.length).mapToObj(id ->
        {
            final MemberStatus status = new MemberStatus();
            IntStream.range(0, 3).forEach(peer -> status.peers.add(new MemberStatus.Peer(peer, true, 0, 0, 0, 0)));
            status.versions.add(new MachineVersion("", "", 2, 2, 1, true));
            status.versionDetails(Map.of(status.versions.get(0), new VersionDetails(1, 1, stored[id])));
            return new ClusterAdmin.Answer(new MemberAddress(id, "127.0.0.1", 20_000 + id), null, status);
        }).toList());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.nio.file.Files;

import io.synod.soak.cluster.Cluster;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Grant;

/** Restricts and then revokes one client, which must not disturb the others. */
final class RevokeClient implements Procedure
{
    @Override
    public boolean isFault()
    {
        return false;
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Grant visitor = new Grant(rig.newName("visitor"), "--may append,read");
        Files.writeString(rig.shell().directory().resolve("greeting"), "hello\n");
        rig.issue(visitor);
        rig.cluster().synod("append --file greeting --timeout 120s", visitor.file()).orThrow();
        rig.cluster().local((rig.random().nextBoolean() ? "keys withdraw " + visitor.name() :
            "keys restrict " + visitor.name() + " --may read") + " " + Cluster.KEYS).orThrow();
        RotateCredentials.distribute(rig);
        if (rig.cluster().synod("append --file greeting --timeout 3s", visitor.file()).isSuccess())
        {
            rig.ledger().violate("revoked credentials can append", visitor.name());
        }
    }
}

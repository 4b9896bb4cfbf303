// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/** Restarts a member at another network address. The member keeps its data directory. */
final class ChangeAddress implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final Member member = rig.anyMember();
        member.stop();
        member.changeAddress();
        member.start();
    }
}

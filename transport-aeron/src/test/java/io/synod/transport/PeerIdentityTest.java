// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.util.Arrays;

import org.junit.jupiter.api.Test;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class PeerIdentityTest
{
    private static final MemberIdentity OWN = new MemberIdentity(1, 0, 0);

    private final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];

    PeerIdentityTest()
    {
        Arrays.fill(digests, 9);
    }

    private static void refuses(final String message, final Runnable construction)
    {
        assertEquals(message, assertThrows(ConfigException.class, construction::run).getMessage());
    }

    @Test
    void keepsItsOwnCopyOfTheDigests()
    {
        final PeerIdentity identity = new PeerIdentity(OWN, 1, 1, digests);
        digests[0] = 5;

        assertEquals(9, identity.digest(0));
    }

    @Test
    void refusesWhatCannotWorkAndNamesValueAndLimit()
    {
        refuses("transport.clusterId=0 must not be 0", () -> new MemberIdentity(0, 0, 0));
        refuses("transport.groupId=-1 must be >= 0", () -> new MemberIdentity(1, -1, 0));
        refuses("transport.memberId=64 must be in [0, 63]", () -> new MemberIdentity(1, 0, 64));
        refuses("transport.epoch=0 must be >= 1", () -> new PeerIdentity(OWN, 0, 1, digests));
        refuses("transport.members=2 must have the bit of memberId=0",
            () -> new PeerIdentity(OWN, 1, 2, digests));
        refuses("transport.digests.length=3 must be 64", () -> new PeerIdentity(OWN, 1, 1, new long[3]));
        digests[2] = 0;
        refuses("transport.digests[2]=0 must not be 0 for a member of members=7",
            () -> new PeerIdentity(OWN, 1, 7, digests));
    }
}

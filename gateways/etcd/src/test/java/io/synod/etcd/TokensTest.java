// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class TokensTest
{
    private final Tokens here = new Tokens();
    private final Tokens there = new Tokens();
    private final Users users = Users.of(Users.NONE.add("root", ByteString.copyFromUtf8("hash")).grant("root", "root")
        .add("ann", ByteString.copyFromUtf8("other")).enable().withIssuer(here.publicKey()).toBytes());
    private final String token = here.issue(users, users.user("root"));

    private void assertInvalid(final Users known, final String shown)
    {
        assertEquals("UNAUTHENTICATED: etcdserver: invalid auth token",
            assertThrows(StatusRuntimeException.class, () -> there.ownerOf(known, shown)).getMessage());
    }

    private static String signedPart(final String whole)
    {
        return whole.substring(0, whole.lastIndexOf('.'));
    }

    @Test
    void whatIsStoredIsNotEnoughToMakeAToken()
    {
        assertEquals("root", there.ownerOf(users, token));
        final String ofStranger = new Tokens().issue(users, users.user("root"));
        final String ofAnn = here.issue(users, users.user("ann"));
        assertInvalid(users, ofStranger);
        assertInvalid(users, signedPart(token) + ofStranger.substring(signedPart(ofStranger).length()));
        assertInvalid(users, signedPart(token) + ofAnn.substring(signedPart(ofAnn).length()));
        for (final String cut : new String[]{signedPart(token) + ".", signedPart(token), signedPart(signedPart(token)),
            token + ".", "", "...", "?.?.?.?"})
        {
            assertInvalid(users, cut);
        }
    }

    @Test
    void aVerifiedTokenEndsWithItsPasswordOrWithAuthentication()
    {
        assertEquals("root", there.ownerOf(users, token));
        assertInvalid(users.withPassword("root", ByteString.copyFromUtf8("new")), token);
        assertInvalid(users.disable().enable().withIssuer(here.publicKey()), token);
    }

    @Test
    void aGatewayThatCannotStoreItsKeyAcceptsItsOwnTokens()
    {
        assertEquals("ann", there.ownerOf(users, there.issue(users, users.user("ann"))));
    }

    @Test
    void theKeysOfTheLatestGatewaysAreKept()
    {
        Users next = users;
        for (int i = 0; i < 127; i++)
        {
            next = next.withIssuer(ByteString.copyFromUtf8("key " + i));
        }
        assertTrue(next.issuers.contains(here.publicKey()));
        assertFalse(next.withIssuer(there.publicKey()).issuers.contains(here.publicKey()));
        assertEquals(users.revision, next.revision);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.protocol.Role;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The numbers of a status that stand for a role and a durability. */
class MemberStatusTest
{
    private final MemberStatus status = new MemberStatus();

    @ParameterizedTest
    @EnumSource(Role.class)
    void eachRoleOfAReplicaIsToldByItsName(final Role role)
    {
        status.role = role.ordinal();
        assertEquals(role.name(), status.role().name());
    }

    @ParameterizedTest
    @CsvSource({"0, FOLLOWER", "1, CANDIDATE", "2, LEADER", "3, UNKNOWN", "-1, UNKNOWN"})
    void numberStandsForARole(final int number, final MemberStatus.Role role)
    {
        status.role = number;
        assertEquals(role, status.role());
    }

    @ParameterizedTest
    @CsvSource({"1, FLUSHED", "2, WRITTEN", "0, UNKNOWN", "3, UNKNOWN"})
    void numberStandsForADurability(final int number, final MemberStatus.Durability durability)
    {
        status.durability = number;
        assertEquals(durability, status.durability());
    }
}

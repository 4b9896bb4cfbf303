// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.topics.RightsSeeds;

import static org.junit.jupiter.api.Assertions.assertNull;

/** Members give a client exactly what its grants say, and random grants reveal each deliberate mistake. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
final class RightsMutantTest
{
    private static final String GRANT = "transport/keys/Grant.java";
    private static final String GRANTS = "transport/keys/Grants.java";
    private static final String SENDER = "server/Sender.java";
    private static final String SCOPE = "server/LogScope.java";
    private static final String CATALOG = "catalog/CatalogRights.java";
    private static final String RULE = "security.md";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A topic's grant covers the topics whose names it begins", RULE, GRANT,
            "case TOPIC -> isPartition(log);", "case TOPIC -> log.startsWith(name) && !log.endsWith(GROUPS);"),
        Mutant.of("A topic's grant covers the log of its groups", RULE, GRANT,
            "case TOPIC -> isPartition(log);", "case TOPIC -> isPartition(log) || hasGroupsIn(log);"),
        Mutant.of("A group's grant covers that group of other topics", RULE, GRANT,
            "log.length() == name.length() + GROUPS.length() && ", ""),
        Mutant.of("A group's grant covers the groups whose names it begins", RULE, GRANTS,
            "grant.part() + \"/\"", "grant.part()"),
        Mutant.of("The rights of one grant apply to the logs of another", RULE, GRANTS,
            "list.get(i).rights().contains(right) && list.get(i).appliesTo(log)",
            "anywhere().contains(right) && list.get(i).appliesTo(log)"),
        Mutant.of("A consumer can read the log of all groups", RULE, SCOPE,
            "return hasFull(party, Right.READ) &&", "return allows(party, Right.READ) &&"),
        Mutant.of("A consumer can use the keys of other groups", RULE, "store/ClientRules.java",
            "if (objection != null)", "if (objection != null && length < 0)"),
        Mutant.of("A consumer loses its group when it may see all", RULE, SENDER,
            "mayRead && (mayAppend || !isCommand)", "mayRead"),
        Mutant.of("A group's grant takes a wider right away", RULE, SENDER,
            "mayRead && (mayAppend || !isCommand) ? null : ", ""),
        Mutant.of("Any grant allows changing a log in the catalog", RULE, CATALOG,
            "grantsOf(caller).allow(Right.ADMINISTER, name)", "grantsOf(caller).show(name)"),
        Mutant.of("The catalog shows logs that no grant covers", RULE, CATALOG,
            "grantsOf(caller).show(name) ? request", "name != null ? request"));

    @Test
    void seedsFindNothing()
    {
        LongStream.rangeClosed(1, 2000).forEach(seed -> assertNull(RightsSeeds.run(seed).failure(), "seed " + seed));
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(RightsSeeds.class, MUTANTS, 2000));
    }
}

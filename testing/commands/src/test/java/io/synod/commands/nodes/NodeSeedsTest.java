// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.nodes;

import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.commands.bank.TransactionSeeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;


/** A few seeds of {@code synod simulate --scenario nodes}, which the release gate runs at length. */
@Tag("once")
@Tag("slow")
class NodeSeedsTest
{
    @Test
    void allWorkloadsKeepTheirRulesOnTheSameNodes()
    {
        assertNull(NodeSeeds.run(3).failure());
    }

    @Test
    void eachInputIsTransformedOnce()
    {
        LongStream.rangeClosed(1, Integer.getInteger("synod.seeds", 1))
            .forEach(seed -> assertNull(NodeSeeds.Transforms.run(seed).failure()));
    }

    @Test
    void aSeedDecidesTheWholeRunOfAGroup()
    {
        final TransactionSeeds.Result first = NodeSeeds.Groups.run(1);

        assertNull(first.failure());
        assertEquals(first, NodeSeeds.Groups.run(1));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Random;

import io.synod.soak.procedures.Procedure;
import io.synod.soak.procedures.Upgrade;

/**
 * Chooses the order of a soak run's procedures (operator actions and failures). The required procedures come first.
 * Then follow rounds in which each procedure occurs once, shuffled by the seed.
 */
final class Plan
{
    private final Deque<Procedure> required = new ArrayDeque<>();
    private final List<Procedure> round = new ArrayList<>();
    private final Random random;

    /** {@code requiredNames} lists the required procedures, separated by commas. */
    Plan(final long seed, final String requiredNames)
    {
        random = new Random(seed);
        for (final String name : requiredNames.split(",", -1))
        {
            if (!name.isEmpty())
            {
                required.add(Procedure.all().stream().filter(each -> each.name().equals(name)).findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("there is no procedure '" + name + "'; use " +
                        Procedure.all().stream().map(Procedure::name).toList())));
            }
        }
    }

    /** A plan that requires these procedures in an order that the seed decides, except that an upgrade is first. */
    static Plan shuffled(final long seed, final List<String> names)
    {
        final List<String> order = new ArrayList<>(names);
        Collections.shuffle(order, new Random(seed));
        order.sort(Comparator.comparing(name -> !name.equals(new Upgrade().name())));
        return new Plan(seed, String.join(",", order));
    }

    /** Whether an upgrade is still to come, so that a new cluster must start on a release. */
    boolean hasUpgrade()
    {
        return required.stream().anyMatch(Upgrade.class::isInstance);
    }

    boolean hasRequired()
    {
        return !required.isEmpty();
    }

    Procedure next()
    {
        if (hasRequired())
        {
            return required.remove();
        }
        if (round.isEmpty())
        {
            // Leave out the upgrade, because a cluster can be upgraded only once.
            Procedure.all().stream().filter(each -> !(each instanceof Upgrade)).forEach(round::add);
            Collections.shuffle(round, random);
        }
        return round.remove(0);
    }
}

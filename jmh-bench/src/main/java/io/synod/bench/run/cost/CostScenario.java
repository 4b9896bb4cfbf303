// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.cost;

import java.util.List;
import java.util.Locale;

import io.synod.bench.load.Load;
import io.synod.bench.run.compare.Audience;
import io.synod.bench.run.compare.Case;
import io.synod.bench.run.compare.CompareCommand;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.kafka.KafkaSystems;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;
import io.synod.bench.system.EmbeddedContender;

/** The loads of {@code synod bench cost}. Those that warm a cluster up fastest come first. */
enum CostScenario
{
    FULL("full load, 100 B"),
    FULL_1K("full load, 1 KiB"),
    ONE("one command in flight"),
    PACED("1,000 commands a second"),
    SUBSCRIBER("one command in flight, and a subscriber"),
    FETCH("a Kafka fetch, per record of 100 B"),
    EMBEDDED("embedded members that append and listen, full load"),
    EMBEDDED_ONE("embedded members that append and listen, one command in flight from each");

    static final int MEMBERS = 3;
    private static final int WINDOW = 1024;
    private static final int RATE = 1000;

    final String title;

    CostScenario(final String title)
    {
        this.title = title;
    }

    /** The bytes of one command on all members. */
    int storedBytes()
    {
        return MEMBERS * payload();
    }

    private int payload()
    {
        return this == FULL_1K ? CompareCommand.LONG_PAYLOAD : Scenario.PAYLOAD;
    }

    boolean isFullLoad()
    {
        return this == FULL || this == FULL_1K || this == EMBEDDED;
    }

    boolean isOneInFlight()
    {
        return this == ONE || this == SUBSCRIBER || this == EMBEDDED_ONE;
    }

    boolean isEmbedded()
    {
        return this == EMBEDDED || this == EMBEDDED_ONE;
    }

    /** The commands in flight of each client or embedded member. */
    int window()
    {
        return isFullLoad() ? WINDOW : 1;
    }

    boolean suits(final Contender contender)
    {
        final boolean speaksKafka = List.of(KafkaSystems.KAFKA, KafkaSystems.GATEWAY).contains(contender.name());
        return speaksKafka == (this == FETCH) && !(isFullLoad() && contender.takesOneAtATime()) &&
            (this != SUBSCRIBER || contender.hasSubscribers()) &&
            isEmbedded() == contender instanceof EmbeddedContender;
    }

    Case toCase()
    {
        final Load load = switch (this)
        {
            case FULL, FULL_1K -> new Load(Load.Kind.WINDOW, payload(), WINDOW, 0, Load.UNTIL_WARM, 1, 0);
            case ONE, SUBSCRIBER -> Load.closed(payload(), Load.UNTIL_WARM, 1);
            case PACED -> Load.paced(payload(), RATE, Load.UNTIL_WARM, 1);
            case FETCH -> throw new IllegalStateException("Kafka's own tools generate this load");
            case EMBEDDED, EMBEDDED_ONE -> throw new IllegalStateException("the members generate this load");
        };
        return new Case(load, true, Profile.ETHERNET_MTU_LENGTH, FailOver.DEFAULT, Profile.DEFAULT)
            .with(this == SUBSCRIBER ? new Audience(1, 1, false) : Audience.NONE);
    }

    @Override
    public String toString()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.Map;

/**
 * A named configuration of a cluster and its JVMs. The options {@code --set}, {@code --mtu} and {@code --jvm} take
 * precedence over it.
 */
public enum Profile
{
    /** The settings from the command line. They are applied on top of tuned JVM flags and {@code idleMode=YIELD}. */
    CUSTOM("tuned"),
    DEFAULT("default options"),
    WRITTEN("default options without fsync"),
    CREDENTIALS("default options with credentials"),
    TUNED("tuned"),
    TUNED_CREDENTIALS("tuned, with credentials");

    public static final int ETHERNET_MTU_LENGTH = 1408;

    public final String label;

    Profile(final String label)
    {
        this.label = label;
    }

    public boolean isTuned()
    {
        return this == CUSTOM || this == TUNED || this == TUNED_CREDENTIALS;
    }

    public boolean hasCredentials()
    {
        return this == CREDENTIALS || this == TUNED_CREDENTIALS;
    }

    /** Options for Synod's members. */
    public Map<String, String> settings()
    {
        return switch (this)
        {
            case CUSTOM -> Map.of();
            case DEFAULT, WRITTEN, CREDENTIALS -> Map.of("idleMode", "BACKOFF");
            case TUNED, TUNED_CREDENTIALS -> Map.of("retention.bytes", "64m", "retention.snapshotInterval", "64m");
        };
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.time.Duration;
import java.util.List;

import io.synod.diagnosis.ClusterSample;

/**
 * What a member last learned about the whole cluster.
 *
 * @param sample          null until the members have been polled twice.
 * @param subscriptions the named subscriptions; null if no leader has listed them.
 * @param problem       why the members cannot be polled; null if they can.
 */
public record ClusterView(ClusterSample sample, List<Lag> subscriptions, String problem)
{
    public static final ClusterView EMPTY = new ClusterView(null, null, null);

    /** How many commands a named subscription has yet to process, judging by its last saved position. */
    public record Lag(String name, long nextSequence, long commands, Duration savedAgo)
    {
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.function.Consumer;
import java.util.function.Supplier;

import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.transport.aeron.KeyFileState;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.keys.Keys;

/** Publishes the state of the key file or secret as a metric and alarms, and logs each reload. */
final class KeyFileReport implements Runnable
{
    private final Supplier<KeyFileState> states;
    private final String source;
    private final boolean servesNetwork;
    private final MemberMetrics metrics;
    private final Consumer<String> log;
    private KeyFileState reported;

    KeyFileReport(
        final Supplier<KeyFileState> states,
        final String source,
        final boolean servesNetwork,
        final MemberMetrics metrics,
        final Consumer<String> log)
    {
        this.states = states;
        this.source = source;
        this.servesNetwork = servesNetwork;
        this.metrics = metrics;
        this.log = log;
    }

    @Override
    public void run()
    {
        final KeyFileState state = states.get();
        if (state.equals(reported))
        {
            return;
        }
        if (reported == null || !state.keys().equals(reported.keys()))
        {
            final long fingerprint = state.keys().fingerprint();
            log.accept((reported == null ? "loaded" : "reloaded") + " " + source + ", fingerprint " +
                Keys.fingerprintText(fingerprint) +
                (fingerprint == metrics.get(Metric.KEYS_FINGERPRINT) ? " (unchanged)" : ": " + state.keys()));
            metrics.set(Metric.KEYS_FINGERPRINT, fingerprint);
        }
        metrics.alarms().set(AlarmKind.KEY_FILE, state.problem());
        metrics.alarms().set(AlarmKind.OPEN,
            servesNetwork && state.keys().isOpen() ? source + " has the entry 'open'" : null);
        reported = state;
    }
}

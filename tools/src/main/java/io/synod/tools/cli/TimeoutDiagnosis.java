// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import io.synod.diagnosis.Probes;
import io.synod.diagnosis.Symptom;
import io.synod.node.ClientConfig;
import io.synod.protocol.ConfigException;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.keys.Keys;

/** Probes the members to explain why a command got no response. It names a cause only if the probes prove it. */
public record TimeoutDiagnosis(List<MemberAddress> members, Probes probes)
{
    /** Probes the members once. This takes about a second for each member that ignores the probe. */
    public static TimeoutDiagnosis probe(final ClientConfig config)
    {
        final List<MemberAddress> members = new ArrayList<>();
        config.members().forEach(members::add);
        try
        {
            final Keys keys = Credentials.read(config.transport());
            return new TimeoutDiagnosis(members, Probes.ask(config.clusterName(), keys, members));
        }
        catch (final ConfigException ex)
        {
            // The key file has become unreadable since the command started. That must not change the exit code.
            return new TimeoutDiagnosis(members, Probes.NONE);
        }
    }

    /** The cause and its remedy; empty unless the probes show them. */
    public Optional<String> cause()
    {
        final Symptom otherCluster = probes.otherCluster();
        if (otherCluster != null)
        {
            return Optional.of(otherCluster.found() + ": " + otherCluster.remedy());
        }
        return members.stream().allMatch(probes::isRefused) ?
            Optional.of(notListening() + ": start the members, or correct --members") : Optional.empty();
    }

    /**
     * Returns the cause if it is known, or else the hint. If only some members are down, they are listed before the
     * hint. The hint is still needed then, because the silence of the other members is unexplained.
     */
    public String causeOr(final String hint)
    {
        final boolean areSomeDown = !probes.areAnyAnswered() && members.stream().anyMatch(probes::isRefused);
        return cause().orElse(areSomeDown ? notListening() + "; " + hint : hint);
    }

    private String notListening()
    {
        return "no process is listening at " +
            members.stream().filter(probes::isRefused).map(MemberAddress::endpoint).collect(Collectors.joining(", "));
    }
}

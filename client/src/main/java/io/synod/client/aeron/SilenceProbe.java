// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.synod.client.loop.WaitCause;
import io.synod.failure.Reason;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.support.Daemon;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Probe;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.keys.Keys;

/**
 * Finds out why no member responds to a client, by sending a {@link Probe} to each. Members never reply to a client
 * with the wrong credentials. So if a silent member's host is up and does not report the port as closed, this class
 * blames the credentials.
 *
 * @param clusterName the client's cluster name.
 * @param transport   has the client's credentials, if any.
 */
public record SilenceProbe(String clusterName, TransportConfig transport)
{
    private static final int TIMEOUT_MS = 250;

    /** What a probe can find, with the most conclusive first. */
    private enum Kind
    {
        OTHER_CLUSTER, OTHER_ID, WITHOUT_CREDENTIALS, STARTING, RUNNING, IGNORING, DOWN
    }

    private record Finding(Kind kind, String text)
    {
    }

    /** Probes all members concurrently. Blocks for up to two seconds, plus the time to resolve host names. */
    public WaitCause find(final MemberAddresses members, final boolean wasServed)
    {
        final Keys keys;
        try
        {
            keys = Credentials.read(transport);
        }
        catch (final ConfigException ex)
        {
            return new WaitCause(Reason.UNREACHABLE, "no member responds, and " + ex.getMessage());
        }
        final List<CompletableFuture<Finding>> probes = new ArrayList<>();
        members.forEach(address -> probes.add(
            CompletableFuture.supplyAsync(() -> ask(address, keys), task -> Daemon.start("synod-client-probe", task))));
        final List<Finding> findings = probes.stream().map(CompletableFuture::join).toList();
        final Kind kind = findings.stream().map(Finding::kind).min(Comparator.naturalOrder()).orElseThrow();
        return explain(kind, wasServed, findings.stream()
            .filter(finding -> finding.kind() == kind).map(Finding::text).collect(Collectors.joining("; ")));
    }

    private WaitCause explain(final Kind kind, final boolean wasServed, final String found)
    {
        return switch (kind)
        {
            case OTHER_CLUSTER -> new WaitCause(Reason.WRONG_CLUSTER,
                "this client has clusterName '" + clusterName + "', but " + found + ". Correct clusterName or members");
            case OTHER_ID -> new WaitCause(Reason.WRONG_CLUSTER, found + ". Use the same members as the cluster does");
            case WITHOUT_CREDENTIALS -> new WaitCause(Reason.WRONG_CREDENTIALS, "this client has " +
                (transport.keys().isEmpty() ? "a secret" : "the key file " + transport.keys()) + ", but " + found +
                ". Check members, and that they were started with the option keys, or a secret");
            case STARTING -> new WaitCause(Reason.NO_LEADER,
                "the cluster has not formed yet: " + found + ". Start the missing members");
            case RUNNING -> new WaitCause(Reason.UNREACHABLE, "no member serves this client, although " + found +
                ". Check responseHost and the firewall of this machine, and run 'synod doctor'");
            case IGNORING -> ignored(wasServed, found);
            case DOWN -> new WaitCause(Reason.UNREACHABLE,
                "no member is reachable: " + found + ". Start the members, or correct the option members");
        };
    }

    private WaitCause ignored(final boolean wasServed, final String found)
    {
        if (wasServed)
        {
            return new WaitCause(Reason.UNREACHABLE, "the members have stopped responding: " + found + ". They are " +
                "paused, a firewall drops UDP, or they no longer accept this client's credentials: run 'synod doctor'");
        }
        return new WaitCause(Reason.WRONG_CREDENTIALS, (!transport.hasCredentials() ?
            "the members probably require credentials, and this client has none: " :
            "the members probably reject the credentials in " + Credentials.source(transport) + ": ") + found +
            ". Set the option keys to a current file from 'synod keys client', or SYNOD_SECRET to the members' " +
            "secret. A firewall that drops UDP, or a member that is paused or still starting, looks the same");
    }

    private Finding ask(final MemberAddress address, final Keys keys)
    {
        final String who = "member " + address.memberId() + " at " + address.host() + ":" + address.port();
        final Probe.Result result = Probe.ask(address, keys, Probe.NOBODY, TIMEOUT_MS);
        if (result.reach() == Probe.Reach.ANSWERED)
        {
            return ofReply(address, who, result.reply());
        }
        if (result.reach() == Probe.Reach.REFUSED)
        {
            return new Finding(Kind.DOWN, who + " is not listening");
        }
        if (keys != null && Probe.ask(address, Probe.NOBODY, TIMEOUT_MS).reach() == Probe.Reach.ANSWERED)
        {
            return new Finding(Kind.WITHOUT_CREDENTIALS, who + " responds only without credentials");
        }
        return ofSilent(address, who);
    }

    private Finding ofReply(final MemberAddress address, final String who, final Probe.Reply reply)
    {
        if (!reply.isOf(clusterName))
        {
            return new Finding(Kind.OTHER_CLUSTER, who + " belongs to cluster '" + reply.clusterName() + "'");
        }
        if (reply.memberId() != address.memberId())
        {
            return new Finding(Kind.OTHER_ID, who + " is in fact member " + reply.memberId());
        }
        return reply.notMet() == MemberSet.EMPTY ? new Finding(Kind.RUNNING, who + " responds to probes") :
            new Finding(Kind.STARTING, who + " is waiting for members " + MemberSet.toString(reply.notMet()));
    }

    private static Finding ofSilent(final MemberAddress address, final String who)
    {
        try
        {
            if (InetAddress.getByName(address.host()).isReachable(TIMEOUT_MS))
            {
                return new Finding(Kind.IGNORING, who + " is silent although its host is up");
            }
        }
        catch (final UnknownHostException ex)
        {
            return new Finding(Kind.DOWN, who + " has a host name that does not resolve");
        }
        catch (final IOException ex)
        {
            return new Finding(Kind.DOWN, who + " cannot be reached (" + ex.getMessage() + ")");
        }
        return new Finding(Kind.DOWN, who + " is silent (host down, firewall, or wrong or missing credentials)");
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.protocol.Entry;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.role.Limits;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestAdapter;
import io.synod.transport.client.RequestEncoder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A leader that takes runs of commands behaves exactly like one that takes each command separately. */
final class AppendRunsTest
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final ClientIdentity IDENTITY = new ClientIdentity(1, 0);
    private static final int MAX_LENGTH = 40;
    private static final int MAX_IN_FLIGHT = 16;
    /** So small that batches, the window and the sessions' memory are often full. */
    private static final Limits LIMITS = new Limits(4, 700, 256, MAX_LENGTH, 4, MAX_IN_FLIGHT, 8, 8);

    private static final class Leader implements MemberServices
    {
        private final DirectCluster cluster =
            new DirectCluster(List.of(ReplicaConfig.defaults(0, Membership.ofVoters(1)).withLimits(LIMITS)));
        private final Replica replica = cluster.replica(0);
        private final Told told = new Told();
        private final boolean takesRuns;
        private final ClientService service;
        private final RequestAdapter requests;
        private int singleCommands;
        private boolean isHolding;

        private Leader(final boolean takesRuns, final boolean isNamedLog)
        {
            this.takesRuns = takesRuns;
            final Wires wires = new Wires(client -> told);
            wires.isNamedLog = isNamedLog;
            service = new ClientService(
                replica, new DeskConfig(1, 10 * SECOND_NS, 8, MAX_LENGTH, MAX_IN_FLIGHT), wires, wires, this);
            requests = new RequestAdapter(IDENTITY, 0, service);
        }

        @Override
        public void fill(final MemberStatus status)
        {
            throw new AssertionError("no client asks for the status");
        }

        @Override
        public boolean checksCommands()
        {
            return !takesRuns;
        }

        @Override
        public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
        {
            singleCommands++;
            return null;
        }

        @Override
        public boolean tryHoldCommand()
        {
            return isHolding;
        }

        /** Returns the responses, whether each frame was taken, and the entries. */
        private List<String> run(final long seed)
        {
            final Random random = new Random(seed);
            cluster.run(SECOND_NS);
            final long[] sessions = {replica.openSession(), replica.openSession()};
            final long[] nextIds = {1, 1};
            cluster.run(SECOND_NS / 10);
            service.onConnect(1, 1, 2, "somewhere", ClientVersions.CURRENT);
            service.onConnect(2, 3, 4, "elsewhere", ClientVersions.CURRENT);
            for (int round = 0; round < 200; round++)
            {
                final int client = random.nextInt(2);
                final byte[][] commands = commands(random);
                // Some batches repeat requests, or leave a gap.
                final long firstId = Math.max(1, nextIds[client] + (random.nextInt(4) > 0 ? 0 : random.nextInt(-5, 2)));
                isHolding = random.nextInt(30) == 0;
                send(1 + client, sessions[client], firstId, CommandList.of(commands));
                nextIds[client] += commands.length;
                if (random.nextInt(3) == 0)
                {
                    cluster.run(SECOND_NS / 500);
                    service.work(cluster.nowNs());
                    Arrays.setAll(nextIds, i -> replica.sessions().expectedRequestId(sessions[i]));
                }
            }
            final List<String> events = new ArrayList<>(told.words);
            final Entry entry = new Entry();
            for (long slot = 1; cluster.journal(0).read(slot, entry); slot++)
            {
                events.add(entry.commandCount() + " commands from " + entry.firstSequence() + ": " + entry.checksum());
            }
            events.add(service.commands() + " commands");
            return events;
        }

        private void send(final long connectionId, final long sessionId, final long firstId, final DirectBuffer list)
        {
            new RequestEncoder(IDENTITY, 0, connectionId, (head, headLength, body, bodyOffset, bodyLength) ->
            {
                final UnsafeBuffer frame = new UnsafeBuffer(new byte[headLength + bodyLength]);
                frame.putBytes(0, head, 0, headLength);
                frame.putBytes(headLength, body, bodyOffset, bodyLength);
                return told.words.add("taken: " + requests.onFrame(frame, 0, frame.capacity()));
            }).sendAppend(AppendRequest.of(sessionId, firstId, AppendRequest.PLAIN, list));
        }
    }

    private static byte[][] commands(final Random random)
    {
        final byte[][] commands = new byte[random.nextInt(1, 14)][];
        for (int i = 0; i < commands.length; i++)
        {
            commands[i] = new byte[random.nextInt(60) == 0 ? MAX_LENGTH + 1 : random.nextInt(MAX_LENGTH + 1)];
            random.nextBytes(commands[i]);
        }
        return commands;
    }

    @Test
    void entriesAndResponsesAreTheSame()
    {
        long saved = 0;
        for (long seed = 0; seed < 100; seed++)
        {
            final Leader withRuns = new Leader(true, seed % 2 == 0);
            final Leader without = new Leader(false, seed % 2 == 0);

            assertEquals(without.run(seed), withRuns.run(seed), "seed " + seed);

            saved += without.singleCommands - withRuns.singleCommands;
        }
        assertTrue(saved > 10_000, "commands in runs: " + saved);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.LogRoute;
import io.synod.client.loop.RawTask;
import io.synod.protocol.AppendRequest;
import io.synod.transport.FrameGroups;
import io.synod.transport.aeron.ClientIngress;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.PeerChannels;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.RequestOrder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** A leader leaves commands in their stream while its disk is slow. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class HeldUpCommandsTest
{
    private static final TransportConfig CONFIG = TransportConfig.defaults().withRequestTermLength(64 << 10);
    private static final AppendRequest COMMAND = AppendRequest.of(7, 1, new byte[4000]);

    private final MemberAddresses members = MemberAddresses.parse(TestCluster.membersOn(TestCluster.freePorts(1)));
    private final ListenAddress own = ListenAddress.of(members.address(0), "");
    private int taken;
    private int namedTaken;
    private final ControlledFrameHandler taker = (buffer, offset, length) ->
    {
        if (FrameGroups.of(buffer, offset, length) != 0)
        {
            namedTaken++;
            return true;
        }
        final boolean isTaken = !RequestOrder.isOrdered(buffer, offset);
        taken += isTaken ? 1 : 0;
        return isTaken;
    };

    private static void fail(final Throwable error)
    {
        throw new AssertionError(error);
    }

    @Test
    @SuppressWarnings("try")
    void keepAlivesQueriesAndNamedLogsDoNotWaitBehindCommands() throws Exception
    {
        final ClientLoop loop =
            SynodClient.builder(members.toString()).config().withTransport(CONFIG).newDedicatedLoop();
        final LogRoute route = new LogRoute("other", () -> {});
        route.update(2, 1);
        try (TransportDriver driver = TransportDriver.launch(CONFIG, HeldUpCommandsTest::fail);
            PeerChannels peers = new PeerChannels(driver, CONFIG, members, own);
            ClientIngress ingress = new ClientIngress(driver, CONFIG, members, own, peers);
            AutoCloseable unused = loop::close;
            RawTask line = new RawTask(loop, null, opened -> {});
            RawTask named = new RawTask(loop, route, opened -> {}))
        {
            final Runnable turn = () ->
            {
                driver.doWork();
                ingress.poll(taker, 10);
                loop.doWork();
            };
            TestCluster.await("connected", () ->
            {
                turn.run();
                return line.links().isUp(0);
            });
            // The window of the stream is full when nothing is taken for many turns.
            final int[] refusals = new int[1];
            TestCluster.await("full", () ->
            {
                turn.run();
                refusals[0] = line.links().outbox(0).sendAppend(COMMAND) ? 0 : refusals[0] + 1;
                return refusals[0] > 1000;
            });
            assertEquals(0, taken);

            TestCluster.await("both taken", () ->
            {
                line.links().outbox(0).sendKeepAlive(7, 0, AckMode.DIRECT);
                line.links().outbox(0).sendAskMachine(1, 0, COMMAND.buffer(), 0, 8);
                turn.run();
                return taken >= 2;
            });
            TestCluster.await("the named log's commands are taken", () ->
            {
                named.links().outbox(0).sendAppend(COMMAND);
                turn.run();
                return namedTaken >= 100;
            });
            assertFalse(line.links().outbox(0).sendAppend(COMMAND));
        }
    }
}

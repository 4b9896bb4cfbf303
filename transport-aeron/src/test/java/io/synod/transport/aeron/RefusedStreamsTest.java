// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Streams for which a media driver had no room. */
@Tag("once")
@Tag("slow")
class RefusedStreamsTest
{
    private static final TransportConfig CONFIG = TransportConfig.defaults();

    @TempDir
    private Path directory;

    @Test
    void everyStreamThatWasRefusedForWantOfRoomIsTakenWhenThereIsRoom()
    {
        final SmallMemory memory = SmallMemory.mount(directory, "200m");
        assumeTrue(memory != null, "needs root");
        try (memory)
        {
            streamsAreTakenLater(memory);
        }
    }

    private static void streamsAreTakenLater(final SmallMemory memory)
    {
        final MemberAddresses members = Sockets.members("127.0.0.1", 2);
        final List<Throwable> errors = new ArrayList<>();
        final TransportDriver narrowDriver =
            TransportDriver.launch(CONFIG.withDriverDirectory(memory.path("client")), errors::add);
        try (Client narrowClient = new Client(narrowDriver, CONFIG, members, "127.0.0.1");
            Member narrowMember = new Member(CONFIG.withDriverDirectory(memory.path("member")), members, 1))
        {
            Await.until("connected", () ->
            {
                narrowClient.doWork();
                narrowMember.doWork();
            }, () -> narrowClient.channels.isConnected(1) && narrowClient.channels.responseChannel(0) != null);
            memory.fill();
            try (Member member = new Member(members, 0);
                Client client = new Client(CONFIG, members, "127.0.0.1");
                ResponseLink answers = member.ingress.openResponse(narrowClient.channels.responseChannel(0),
                    narrowClient.channels.repliesStreamId(), CONFIG.answersTermLength());
                ResponseLink commands = member.ingress.openResponse(narrowClient.channels.responseChannel(0),
                    narrowClient.commands.streamId(), CONFIG.commandsTermLength()))
            {
                final Runnable dutyCycle = Await.idling(() ->
                {
                    member.doWork();
                    client.doWork();
                    narrowMember.doWork();
                    narrowClient.doWork();
                });
                // given: what comes in is refused, and what is to go out
                Await.until("refused", dutyCycle, () -> narrowMember.errors.size() >= 2 && errors.size() >= 2);
                errors.clear();
                final ClientChannels late = new ClientChannels(narrowDriver, CONFIG, members, "127.0.0.1");
                Await.until("refused", dutyCycle, () ->
                {
                    late.work();
                    late.pollReplies((buffer, offset, length) -> {}, 1);
                    return errors.size() >= 2;
                });
                assertFalse(member.peers.isConnected(1) || client.channels.isConnected(1) ||
                    answers.isConnected() || commands.isConnected() || late.isConnected(0));

                // when
                memory.ensureSpace();

                // then
                Await.until("peers", dutyCycle, () -> member.peers.isConnected(1));
                Await.until("requests", dutyCycle, () -> client.channels.isConnected(1));
                Await.until("answers", dutyCycle, answers::isConnected);
                Await.until("commands", dutyCycle, commands::isConnected);
                Await.until("requests of the client that had no room", dutyCycle, () ->
                {
                    late.work();
                    late.pollReplies((buffer, offset, length) -> {}, 1);
                    return late.isConnected(0) && late.isConnected(1);
                });
                late.close();
            }
        }
    }
}

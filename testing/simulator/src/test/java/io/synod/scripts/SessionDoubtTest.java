// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.client.ClientCore;
import io.synod.client.ClientTimes;
import io.synod.client.MemberLinks;
import io.synod.client.Members;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.Ballot;
import io.synod.simulator.mutant.TestScript;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.SessionEnd;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** After a long silence, a client sends commands only in a session that the leader has confirmed. */
public final class SessionDoubtTest
{
    private static final long NONCE = 9;
    private static final long SESSION = 7;
    private static final long TIMEOUT_MS = 10_000;
    private static final long KEEP_ALIVE_NS = ClientTimes.defaults().keepAliveIntervalNs();
    private static final int[] MEMBERS = { 0, 1 };

    /** The session of each command that was sent. */
    private final List<Object> sent = new ArrayList<>();
    private final ClientCore core =
        new ClientCore(fake(MemberLinks.class), ClientTimes.defaults(), Members.NOBODY, 8, 1024, 64, NONCE);
    private long nowNs;

    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(SessionDoubtTest.class);
    }

    /** Links that are always up, and outboxes that accept everything. */
    private <T> T fake(final Class<T> type)
    {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, args) ->
            switch (method.getName())
            {
                case "memberIds" -> MEMBERS;
                case "outbox" -> fake(RequestOutbox.class);
                case "sendAppend" ->
                    ((AppendRequest)args[0]).count() > 1 || sent.add(((AppendRequest)args[0]).sessionId());
                case "maxCommandLength", "maxBatchLength" -> 64;
                default -> method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, args) : true;
            }));
    }

    @BeforeEach
    void openSession()
    {
        core.wantSession();
        core.onTime(nowNs);
        answer(0);
        core.onSessionOpened(0, NONCE, SESSION);
    }

    /** Member 0 leads. */
    private void answer(final int memberId)
    {
        core.onMemberState(memberId, new MemberState().leader(Ballot.pack(1, 0), memberId == 0)
            .limits(TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS), 64, 4).log(1, 0, false));
        core.work();
    }

    private void pass(final long durationNs)
    {
        nowNs += durationNs;
        core.onTime(nowNs);
        core.work();
    }

    private void offerAt(final long timeMs)
    {
        core.checkSilence(timeMs);
        assertEquals(1, core.offer(new UnsafeBuffer(new byte[8]), 0, 8));
        core.work();
    }

    @Test
    void aShortSilenceDelaysNothing()
    {
        core.onHeard(TIMEOUT_MS / 2);
        offerAt(TIMEOUT_MS);

        assertEquals(List.of(SESSION), sent);
    }

    @Test
    void aCommandWaitsForTheNextSessionIfThisOneHasExpired()
    {
        core.onHeard(TIMEOUT_MS);
        offerAt(TIMEOUT_MS);
        answer(0);
        core.onSessionClosed(0, SESSION, SessionEnd.UNKNOWN);
        core.onSessionOpened(0, NONCE + 1, SESSION + 1);
        core.work();

        assertEquals(List.of(SESSION + 1), sent);
    }

    @Test
    void everyCommandOfABatchThatWasSentInAForgottenSessionIsUnknown()
    {
        for (int i = 0; i < 3; i++)
        {
            core.offer(new UnsafeBuffer(new byte[8]), 0, 8);
        }
        core.flush();
        final List<Long> unknown = new ArrayList<>();
        core.onTime(nowNs, new AckHandler()
        {
            @Override
            public void onAck(final long requestId, final long sequence, final Acknowledged durability)
            {
            }

            @Override
            public void onUnknown(final long requestId)
            {
                unknown.add(requestId);
            }
        }, (queryId, sequence, buffer, offset, length) -> {});
        core.onSessionClosed(0, SESSION, SessionEnd.UNKNOWN);

        assertEquals(List.of(1L, 2L, 3L), unknown);
    }

    @Test
    void theLeadersSecondAnswerConfirmsTheSession()
    {
        offerAt(TIMEOUT_MS);
        answer(0);
        pass(KEEP_ALIVE_NS);
        answer(1);
        assertEquals(List.of(), sent);

        answer(0);
        assertEquals(List.of(SESSION), sent);
    }

    @Test
    void anAnswerFromBeforeAReconnectionDoesNotCount()
    {
        offerAt(TIMEOUT_MS);
        answer(0);
        pass(ClientTimes.defaults().memberTimeoutNs());
        answer(0);
        pass(KEEP_ALIVE_NS);
        answer(0);

        assertEquals(List.of(), sent);
    }

    @Test
    void anAnswerThatPrecedesTheQuestionDoesNotCount()
    {
        core.checkSilence(TIMEOUT_MS);
        answer(0);
        offerAt(TIMEOUT_MS);
        pass(KEEP_ALIVE_NS);
        answer(0);

        assertEquals(List.of(), sent);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.client.KeyedStream;
import io.synod.services.client.ResponseDecoder;
import io.synod.services.events.EventPage;
import io.synod.services.events.EventQuery;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Events, timers and presences, on one member. */
class EventsTest
{
    private Host<Shop.State> host = Host.active(Shop.create());

    private List<Object> events(final long after, final String... keys)
    {
        final EventPage page = host.events(after, keys);
        return page == null ? List.of() : page.items().stream()
            .map(item -> Host.responsesOf(Shop.class).decodeEvent(item.json(), Object.class)).toList();
    }

    @Test
    void aListenerGetsItsKeysAndWaitsWhileOnlyOthersHaveEvents() throws IOException
    {
        List.of("ann", "bob", "ann", "cy").forEach(name -> host.command("{'sell':['" + name + "']}"));
        host = host.restoredAs(Shop.create());
        assertEquals(List.of(new Shop.Sold("tea", 1), new Shop.Sold("tea", 3)), events(0, "ann"));
        final long third = host.events(0, "ann").items().get(1).position();
        assertNull(host.events(third, "ann", "bob"));
        assertEquals(List.of(new Shop.Sold("tea", 4)), events(third, "ann", "cy"));
    }

    @Test
    void anEventWithoutANameIsUndecodable()
    {
        final ResponseDecoder codec = Host.responsesOf(Shop.class);
        for (final String text : List.of("", "{}", "[]", "[\"Sold\"]", "null", "1"))
        {
            final ByteBuffer json = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));

            assertEquals(Reason.UNDECODABLE,
                assertThrows(SynodException.class, () -> codec.decodeEvent(json, Shop.Sold.class), text).reason());
        }
    }

    @Test
    void keysWithTheSameHashStayApart()
    {
        host.command("{'sell':['Aa']}");
        assertEquals(List.of(), events(0, "BB"));
    }

    @Test
    void pagesCoverEveryEventOnce()
    {
        IntStream.range(0, 5000).forEach(i -> host.command("{'sell':['ann']}"));
        long next = 1;
        int pages = 0;
        for (long after = 0; host.events(after, "ann") != null; after = host.events(after, "ann").through())
        {
            for (final Object event : events(after, "ann"))
            {
                assertEquals(new Shop.Sold("tea", next++), event);
            }
            pages++;
        }
        assertEquals(5001, next);
        assertTrue(pages > 1);
    }

    private Reason failureAt(final long position)
    {
        final KeyedStream stream = new KeyedStream("ann", position, (json, at) -> {});
        stream.check(host.events(position, "ann"));
        return stream.completion().handle((done, failure) -> Causes.reasonOf(failure)).getNow(null);
    }

    @Test
    void aPositionThatIsNotKeptIsAnError()
    {
        host = Host.active(Shop.create().withEventBuffer(1000));
        final long start = host.events(EventQuery.NONE).head();
        host.command("{'sell':['ann']}");
        assertNull(failureAt(start));
        assertEquals(Reason.INVALID_POSITION, failureAt(start + 2));
        IntStream.range(0, 2000).forEach(i -> host.command("{'sell':['ann']}"));
        assertEquals(Reason.TRUNCATED, failureAt(start));
        assertNull(failureAt(start + 2000));
    }

    @Test
    void aQuietKeysQueryReturnsBeforeItsPositionIsDropped()
    {
        host = Host.active(Shop.create().withEventBuffer(5000));
        long position = host.events(EventQuery.NONE).head();
        for (int i = 0; i < 500; i++)
        {
            host.command("{'sell':['bob']}");
            final EventPage page = host.events(position, "ann");
            assertTrue(page == null || page.floor() <= position);
            position = page == null ? position : page.through();
        }
    }

    @Test
    void aTimerIsNeverDueAtTheTimeThatSchedulesIt()
    {
        host.command("{'remind':['-a','PT-5S']}");
        assertEquals(List.of(host.timeNs + 1), List.copyOf(host.timers.values()));
    }

    @Test
    void aRestoreFromABackupInvalidatesThePositionsThatItMayHaveLost()
    {
        final long lost = host.events(EventQuery.NONE).head() + 1;
        host.service.onRestored(host.timeNs + 1_000_000_000L);
        IntStream.range(0, 3).forEach(i -> host.command("{'sell':['ann']}"));
        assertEquals(Reason.TRUNCATED, failureAt(lost));
    }

    @Test
    void aTimerSurvivesASnapshotAndCanBeReplacedOrCancelled() throws IOException
    {
        List.of("'-a','PT1S'", "'-b','PT1S'", "'-a','PT3S'", "'','PT2S'", "'-never','P999999D'")
            .forEach(arguments -> host.command("{'remind':[" + arguments + "]}"));
        host.command("{'forget':['-b']}");
        host = host.restoredAs(Shop.create());
        host.pass(Duration.ofSeconds(2));
        assertEquals(List.of(), events(0));
        assertEquals("1", host.service.tables().get(0).rows().get(0).get(3), "the empty text fails in onTimer");
        host.pass(Duration.ofSeconds(1));
        assertEquals(List.of(new Shop.Rang("a", Instant.ofEpochSecond(0, host.timeNs))), events(0));
        assertEquals(1, host.timers.size());
    }

    @Test
    void aNameIsPresentUntilItsLastHolderIsGone() throws IOException
    {
        host.command("{'@hold':['ann b',1,3000]}");
        host.command("{'@hold':['ann b',2,3000]}");
        host = host.restoredAs(Shop.create());
        host.command("{'@release':['ann b',1]}");
        host.command("{'@release':['ann b',1]}");
        host.pass(Duration.ofSeconds(2));
        assertEquals("'result':true", host.command("{'@renew':['ann b',2]}"));
        host.pass(Duration.ofSeconds(2));
        assertEquals("'result':true", host.query("{'isHere':['ann b']}"));
        assertEquals(List.of(), events(0));
        host.pass(Duration.ofSeconds(1));
        assertEquals(List.of(new Shop.Left("ann b")), events(0));
        assertEquals("'result':false", host.command("{'@renew':['ann b',2]}"));
    }

    @Test
    void aSimulationsRequestsHoldAndReleaseAPresence()
    {
        host.command(ServiceRequests.holdPresence("ann", Duration.ofSeconds(1)));
        host.command(ServiceRequests.holdPresence("ann", Duration.ofSeconds(3)));
        assertEquals("'result':true", host.query("{'isHere':['ann']}"));
        host.command(ServiceRequests.releasePresence("ann"));
        assertEquals(List.of(new Shop.Left("ann")), events(0));
    }

    @Test
    void anOutageOfTheClusterEndsNoPresenceButAnOverloadCannotKeepOneForever()
    {
        host.command("{'@hold':['ann',1,3000]}");
        host.pass(Duration.ofMinutes(1));
        assertEquals("'result':true", host.query("{'isHere':['ann']}"));
        host.pass(Duration.ofMinutes(1));
        assertEquals("'result':false", host.query("{'isHere':['ann']}"));
    }
}

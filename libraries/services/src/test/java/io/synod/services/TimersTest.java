// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Timers are state: their payloads keep every field, and a skipped timer leaves nothing behind. */
class TimersTest
{
    interface Reminders
    {
        @Command
        void remind(boolean hasAttachment);

        @Query
        boolean isPresent(String name);
    }

    record Task(List<Note> notes)
    {
    }

    @JsonIgnoreProperties("listed")
    static final class Note
    {
        long plain;
        long listed;
        @JsonIgnore
        long ignored;
        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        long secret;
        @JsonIgnore
        Object attachment;
    }

    static final class State implements Reminders, ServiceCallbacks<Task>
    {
        final List<String> calls = new ArrayList<>();
        final ServiceContext context;

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public void remind(final boolean hasAttachment)
        {
            final Note note = new Note();
            note.plain = 1;
            note.listed = 2;
            note.ignored = 3;
            note.secret = 4;
            note.attachment = hasAttachment ? "file" : null;
            context.schedule("task " + context.sequence(), context.now(), new Task(new ArrayList<>(List.of(note))));
        }

        @Override
        public boolean isPresent(final String name)
        {
            return context.isPresent(name);
        }

        @Override
        public void onTimer(final Task task)
        {
            task.notes().forEach(note -> calls.add("" + note.plain + note.listed + note.ignored + note.secret));
        }

        @Override
        public void onPresenceEnded(final String name)
        {
            calls.add(name);
        }
    }

    private final Host<State> host = Host.active(create());

    private static Service<State> create()
    {
        return Service.of(Reminders.class, State::new);
    }

    private static List<String> fire(final Host<State> member)
    {
        member.pass(Duration.ofSeconds(1));
        return member.service.state().calls;
    }

    @Test
    void annotationsHideNoFieldOfAPayload() throws IOException
    {
        host.command("{'remind':[false]}");
        assertEquals(List.of("1234"), fire(host.restoredAs(create())));
        final Service<State> next = create().withVersion(2).replacing(create(), new Migration());
        assertEquals(List.of("1234"), fire(host.restoredAs(next).activate(next)));
    }

    @Test
    void aHiddenFieldThatCannotBeStoredIsRejected()
    {
        final String response = host.command("{'remind':[true]}");
        assertTrue(response.contains("Note.attachment"), response);
        assertEquals(List.of(), fire(host));
    }

    @Test
    void aPayloadOfFormat1KeepsItsMeaningAfterAnActivation()
    {
        final Host<State> upgraded = new Host<>(create().withVersion(2)).activateInFormat1(create());
        upgraded.command("{'remind':[true]}");
        upgraded.activate(upgraded.service).command("{'remind':[false]}");
        assertEquals(List.of("1000", "1234"), fire(upgraded));
    }

    @Test
    void aSkipChangesNothingInFormat1()
    {
        final Host<State> released = new Host<>(create()).activateInFormat1(create());
        released.command("{'@hold':['ann',7,1000]}");
        released.timers.keySet().forEach(released.service::onTimerSkipped);
        assertEquals("'result':true", released.query("{'isPresent':['ann']}"));
    }

    @Test
    void aSkipEndsATimerOrAPresenceWithoutACallback()
    {
        host.command("{'remind':[false]}");
        host.command("{'@hold':['ann',7,1000]}");
        assertEquals("'result':true", host.query("{'isPresent':['ann']}"));
        host.timers.keySet().forEach(host.service::onTimerSkipped);
        assertEquals("'result':false", host.query("{'isPresent':['ann']}"));
        assertEquals("'result':false", host.command("{'@renew':['ann',7]}"));
        assertEquals(List.of("0", "0", "0", "0"), host.service.tables().get(0).rows().get(0).subList(0, 4));
        assertEquals(List.of(), host.service.state().calls);
    }

    record Teams(Set<String> first, Set<String> second)
    {
    }

    static final class Planner implements StateTest.Anything, ServiceCallbacks<Teams>
    {
        final ServiceContext context;
        transient Teams planned;
        transient Teams fired;

        Planner(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public void touch()
        {
            context.schedule("teams", context.now(), planned);
        }

        @Override
        public void onTimer(final Teams teams)
        {
            fired = teams;
        }
    }

    private static Teams fired(final Teams planned, final String response)
    {
        return fired(Host.active(Service.of(StateTest.Anything.class, Planner::new)), planned, response);
    }

    private static Teams fired(final Host<Planner> member, final Teams planned, final String response)
    {
        member.service.state().planned = planned;
        final String actual = member.command("{'touch':[]}");
        assertTrue(actual.contains(response), actual);
        member.pass(Duration.ofSeconds(1));
        return member.service.state().fired;
    }

    @Test
    void aPayloadKeepsItsSharedObjects()
    {
        final Set<String> team = new LinkedHashSet<>();
        final Teams teams = fired(new Teams(team, team), "");
        assertSame(teams.first(), teams.second());
    }

    @Test
    void soDoesOneInAnUnshapedVersion()
    {
        final Service<Planner> code = Service.of(StateTest.Anything.class, Planner::new);
        final Set<String> team = new LinkedHashSet<>();
        final Teams teams = fired(new Host<>(code).activateUnshaped(code), new Teams(team, team), "");
        assertSame(teams.first(), teams.second());
    }

    @Test
    void aPayloadKeepsItsOrderOrIsRejected()
    {
        final Set<String> team = fired(new Teams(new TreeSet<>(Comparator.reverseOrder()), null), "").first();
        team.addAll(List.of("ann", "bob"));
        assertEquals(List.of("bob", "ann"), List.copyOf(team));
        assertNull(fired(new Teams(null, new TreeSet<>(String.CASE_INSENSITIVE_ORDER)), "Teams.second"));
    }

    @Test
    void aViewIsAlsoCopiedNextToASortedSetOrToItself()
    {
        final Set<String> view = new TreeMap<>(Map.of("ann", 1)).keySet();
        for (final Teams teams : List.of(new Teams(new TreeSet<>(view), view), new Teams(view, view)))
        {
            assertEquals(teams, fired(teams, ""));
        }
    }

    @Test
    void aViewInAPayloadBecomesACopy()
    {
        assertEquals(Set.of("ann"), fired(new Teams(new TreeMap<>(Map.of("ann", 1)).keySet(), null), "").first());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.ImmutableList;
import org.junit.jupiter.api.Test;

import io.synod.SynodException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Changes to the types of calls and timers, from one version to the next. */
@SuppressWarnings("SameNameButDifferent") // Each version has its own classes.
class CallChangesTest
{
    private static final String BOOK = "{'book':[{'id':1}]}";

    /** Returns and schedules its argument. */
    abstract static class Desk<T> implements ServiceCallbacks<T>
    {
        final ServiceContext context;
        transient T fired;

        Desk(final ServiceContext context)
        {
            this.context = context;
        }

        T schedule(final T order)
        {
            context.schedule("order", context.now(), order);
            return order;
        }

        @Override
        public void onTimer(final T order)
        {
            fired = order;
        }
    }

    interface Plain
    {
        record Order(long id)
        {
        }

        @Command
        Order book(Order order);

        final class State extends Desk<Order> implements Plain
        {
            State(final ServiceContext context)
            {
                super(context);
            }

            @Override
            public Order book(final Order order)
            {
                return schedule(order);
            }
        }
    }

    /** An unshaped version cannot have the type of the new field. */
    interface Tagged
    {
        record Order(long id, ImmutableList<String> tags, Map<Tag, Long> counts)
        {
        }

        record Tag(String name)
        {
        }

        @Command
        Order book(Order order);

        final class State extends Desk<Order> implements Tagged
        {
            State(final ServiceContext context)
            {
                super(context);
            }

            @Override
            public Order book(final Order order)
            {
                return schedule(order);
            }
        }
    }

    interface Annotated
    {
        record Order(@JsonIgnore long id)
        {
        }

        @Command
        Order book(Order order);

        final class State extends Desk<Order> implements Annotated
        {
            State(final ServiceContext context)
            {
                super(context);
            }

            @Override
            public Order book(final Order order)
            {
                return schedule(order);
            }
        }
    }

    private static Service<Plain.State> plain(final int version)
    {
        return Service.of(Plain.class, Plain.State::new).withVersion(version);
    }

    private static Service<Tagged.State> tagged(final int version)
    {
        return Service.of(Tagged.class, Tagged.State::new).withVersion(version);
    }

    private static String fire(final Host<? extends Desk<?>> host)
    {
        host.pass(Duration.ofSeconds(1));
        return String.valueOf(host.service.state().fired);
    }

    @Test
    void aNewFieldMayHaveAnySupportedType() throws IOException
    {
        final Host<?> old = Host.active(plain(1));
        final Host<Tagged.State> upgraded = old.restoredAs(tagged(2));
        final String tagged = "{'book':[{'id':1,'tags':['a']}]}";
        assertEquals(old.command(BOOK), upgraded.command(BOOK));
        assertEquals(old.command(tagged), upgraded.command(tagged));
        assertEquals(old.service.digest(), upgraded.service.digest());
        assertEquals("'result':{'counts':null,'id':1,'tags':['a']}", upgraded.activate(tagged(2)).command(tagged));
        assertEquals("Order[id=1, tags=[a], counts=null]", fire(upgraded));
    }

    @Test
    void anUnshapedVersionNeedsAnActivationBeforeSuchAFieldAndKeepsItsTimers() throws IOException
    {
        final Host<?> old = new Host<>(plain(2)).activateUnshaped(plain(1));
        old.command(BOOK);
        final String message = assertThrows(SynodException.class, () -> old.restoredAs(tagged(2))).getMessage();
        assertTrue(message.contains("first activate a new version without that field"), message);
        assertEquals("Order[id=1, tags=null, counts=null]",
            fire(old.activate(plain(2)).restoredAs(tagged(3)).activate(tagged(3))));
    }

    @Test
    void anAnnotationThatHidesAFieldIsNoChange() throws IOException
    {
        final Host<Annotated.State> annotated =
            Host.active(plain(1)).restoredAs(Service.of(Annotated.class, Annotated.State::new));
        assertEquals("'result':{'id':1}", annotated.command(BOOK));
        assertEquals("Order[id=1]", fire(annotated));
        assertEquals("'result':{'id':1}",
            Host.active(Service.of(Annotated.class, Annotated.State::new)).restoredAs(plain(1)).command(BOOK));
    }

    interface Codes
    {
        final class Code
        {
            String text;

            @JsonCreator
            Code(final String text)
            {
                this.text = text;
            }

            @JsonValue
            String text()
            {
                return text;
            }
        }

        final class Card
        {
            @JsonUnwrapped
            Registry.Holder holder;
        }

        @Query
        default Code code()
        {
            return new Code("a");
        }

        @Query
        default Card card()
        {
            return new Card();
        }

        final class State implements Codes
        {
        }
    }

    interface NotedCodes
    {
        final class Code
        {
            String text;
            String note;

            @JsonCreator
            Code(final String text)
            {
                this.text = text;
            }

            @JsonValue
            String text()
            {
                return text;
            }
        }

        final class Card
        {
            @JsonUnwrapped
            Registry.Holder holder = new Registry.Holder();
            int number;
        }

        @Query
        default Code code()
        {
            final Code code = new Code("a");
            code.note = "new";
            return code;
        }

        @Query
        default Card card()
        {
            final Card card = new Card();
            card.holder.name = "ann";
            return card;
        }

        final class State implements NotedCodes
        {
        }
    }

    @Test
    void aNewFieldChangesNoCustomEncodingBeforeItsActivation() throws IOException
    {
        final Host<?> upgraded = Host.active(Service.of(Codes.class, Codes.State::new))
            .restoredAs(Service.of(NotedCodes.class, NotedCodes.State::new).withVersion(2));
        assertEquals("'result':'a'", upgraded.query("{'code':[]}"));
        assertEquals("'result':{'@exact':{'note':'new','text':'a'}}",
            upgraded.activate(upgraded.service).query("{'code':[]}"));
    }

    @Test
    void aClientTellsANewerFieldFromTheReleasedMapping()
    {
        final Service<?> noted = Service.of(NotedCodes.class, NotedCodes.State::new);
        assertEquals("ann", Host.active(noted).client(Codes.class).card().holder.name);
        final Service<?> same = Service.of(NotedCodes.class, NotedCodes.State::new);
        assertEquals("ann", new Host<>(same).activateUnshaped(same).client(Codes.class).card().holder.name);
    }
}

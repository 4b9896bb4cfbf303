// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;

/** A service whose classes have annotations for the application's own JSON, which unshaped versions obey. */
@Emits(Registry.Customer.class)
interface Registry
{
    enum Tier
    {
        @JsonProperty("basic")
        BASIC, GOLD
    }

    record Mail(String address)
    {
        @JsonCreator
        static Mail parse(final String text)
        {
            return new Mail(text.substring("mailto:".length()));
        }

        @JsonValue
        String text()
        {
            return "mailto:" + address;
        }
    }

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    final class Customer
    {
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        long id;
        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        String password;
        @JsonIgnore
        int visits;
        String firstName;
        Tier tier;
        Mail mail;

        static Customer named(final String name)
        {
            final Customer customer = new Customer();
            customer.id = 7;
            customer.password = "pears";
            customer.visits = 3;
            customer.firstName = name;
            customer.tier = Tier.BASIC;
            customer.mail = new Mail(name + "@example.com");
            return customer;
        }

        @Override
        public String toString()
        {
            return id + " " + password + " " + visits + " " + firstName + " " + tier + " " + mail.address();
        }
    }

    final class Card
    {
        @JsonUnwrapped
        Holder holder;
    }

    final class Holder
    {
        String name;
    }

    @Command
    Customer register(Customer customer);

    @Command
    int count(List<String> names, Tier tier);

    @Query
    NavigableSet<String> newestFirst();

    @Query
    Card card();

    /** Describes what the service has received in calls and timers. */
    @Query
    List<String> seen();

    static Service<State> create()
    {
        return Service.of(Registry.class, State::new);
    }

    /** A client's request, responses, events and digests. The last line is a snapshot with a timer and a key. */
    static List<String> transcript(final Host<?> host) throws IOException
    {
        final List<String> lines = new ArrayList<>(List.of(new String(
            Service.encode(Registry.class, registry -> registry.count(List.of("a"), Tier.BASIC)),
            StandardCharsets.UTF_8)));
        final String keyed = "{'@once':['key',60000,{'register':[{'first_name':'bob','mail':'mailto:b'}]}]}";
        for (final String command : List.of("{'register':[{'id':7,'first_name':'ann','tier':'basic','mail':" +
            "'mailto:a'}]}", "{'register':[{'password':'pears'}]}", "{'register':[{'visits':1}]}", keyed, keyed))
        {
            lines.add(host.command(command) + " " + host.service.digest());
            host.pass(Duration.ofSeconds(20));
        }
        List.of("newestFirst", "card", "seen").forEach(query -> lines.add(host.query("{'" + query + "':[]}")));
        host.events(0).items().forEach(event -> lines.add(StandardCharsets.UTF_8.decode(event.json()).toString()));
        lines.add(Base64.getEncoder().encodeToString(host.snapshot()));
        return lines;
    }

    final class State implements Registry, ServiceCallbacks<Customer>
    {
        private final ServiceContext context;
        private final List<String> seen = new ArrayList<>();
        private final NavigableSet<String> names = new TreeSet<>(Comparator.reverseOrder());

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public Customer register(final Customer customer)
        {
            seen.add(customer.toString());
            names.add(customer.firstName);
            customer.id = 42;
            customer.visits++;
            context.broadcast(customer);
            context.schedule(customer.firstName, context.now().plusSeconds(50), customer);
            return customer;
        }

        @Override
        public void onTimer(final Customer customer)
        {
            seen.add("timer " + customer);
        }

        @Override
        public int count(final List<String> others, final Tier tier)
        {
            seen.add("count");
            return others.size();
        }

        @Override
        public NavigableSet<String> newestFirst()
        {
            return names;
        }

        @Override
        public Card card()
        {
            final Card card = new Card();
            card.holder = new Holder();
            card.holder.name = "ann";
            return card;
        }

        @Override
        public List<String> seen()
        {
            return seen;
        }
    }
}

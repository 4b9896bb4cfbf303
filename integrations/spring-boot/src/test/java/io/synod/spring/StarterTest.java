// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.json.JsonMapper;

import io.synod.Codec;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.spring.SynodListener.From;

import static io.synod.spring.Applications.await;
import static io.synod.spring.Applications.health;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Real Boot applications with a real member and a real client. */
@Tag("slow")
class StarterTest
{
    private static final long PATIENCE_SECONDS = 60;

    private Applications applications;

    record Order(String item, int count)
    {
    }

    abstract static class Recorder
    {
        final BlockingQueue<Object> calls = new LinkedBlockingQueue<>();
    }

    static final class Billing extends Recorder
    {
        /** Not for orders: the starter has to choose a codec by its type argument. */
        @Bean
        static Codec<Integer> numbers()
        {
            return Codec.of(number -> new byte[number], bytes -> bytes.length);
        }

        @Bean
        static Codec<Order> orders(final JsonMapper json)
        {
            return Codec.of(json::writeValueAsBytes, bytes -> json.readValue(bytes, Order.class));
        }

        @SynodListener(name = "${consumer:billing}")
        void onOrder(final Message<Order> order)
        {
            calls.add(order.sequence() + " " + order.value().item());
        }
    }

    static final class Texts extends Recorder
    {
        @SynodListener
        void onText(final String text)
        {
            calls.add(text);
        }
    }

    static final class Newest extends Recorder
    {
        @SynodListener(from = From.NOW)
        void onBytes(final byte[] bytes)
        {
            calls.add(new String(bytes, UTF_8));
        }
    }

    static final class Rebuilding extends Recorder
    {
        @SynodListener
        void onText(final String text)
        {
            calls.add(text);
        }
    }

    static final class Picky extends Recorder
    {
        @SynodListener(name = "billing")
        void onText(final String text)
        {
            if ("poison".equals(text))
            {
                throw new IllegalStateException("cannot handle " + text);
            }
            calls.add(text);
        }
    }

    static class Target
    {
        @SynodListener
        void onText(final String text)
        {
            throw new AssertionError("the advice was bypassed");
        }
    }

    /** Defines a proxy, as {@code @Transactional} does, and a state machine. */
    static final class Advised extends Recorder
    {
        @Bean
        Target target()
        {
            final ProxyFactory proxy = new ProxyFactory(new Target());
            proxy.addAdvice((MethodInterceptor)call ->
            {
                calls.add("advised " + call.getArguments()[0]);
                return null;
            });
            return (Target)proxy.getProxy();
        }

        @Bean
        static ReplicatedStateMachine echo()
        {
            return (command, reply) -> reply.reply(command.buffer(), command.offset(), command.length());
        }
    }

    @BeforeEach
    void chooseDirectory(@TempDir final Path directory)
    {
        applications = new Applications(directory);
    }

    private static void append(final ApplicationContext context, final String... texts) throws Exception
    {
        for (final String text : texts)
        {
            context.getBean(OrderedLog.class).append(text, Codec.utf8()).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static String order(final String item)
    {
        return "{\"item\":\"" + item + "\",\"count\":1}";
    }

    private static void assertCalls(final ApplicationContext context, final String... expected) throws Exception
    {
        for (final String call : expected)
        {
            assertEquals(call, context.getBean(Recorder.class).calls.poll(PATIENCE_SECONDS, TimeUnit.SECONDS));
        }
    }

    private static double gauge(final ApplicationContext context, final String name)
    {
        return context.getBean(MeterRegistry.class).get(name).tag("listener", "billing").gauge().value();
    }

    /** Closing saves the position too, but waits only a second for the leader, which a busy machine may exceed. */
    private static void awaitSaved(final ApplicationContext member, final String name, final long next) throws Exception
    {
        await(() -> member.getBean(SynodNode.class).admin().subscriptions(Duration.ofSeconds(1)).orElse(List.of())
            .stream().anyMatch(position -> position.name().equals(name) && position.nextSequence() == next));
    }

    @Test
    void aNamedListenerOfAMemberResumesAfterARestart() throws Exception
    {
        final SynodNode node;
        try (ConfigurableApplicationContext member = applications.member(Billing.class, "--synod.cluster-name=shop",
            "--synod.options.limits.maxSessions=77"))
        {
            node = assertInstanceOf(SynodNode.class, member.getBean(OrderedLog.class));
            assertEquals("shop", node.setup().clusterName());
            assertEquals(77, node.setup().limits().maxSessions());
            append(member, order("tea"), order("milk"));
            assertCalls(member, "1 tea", "2 milk");

            await(() -> Health.up().withDetails(Map.of("memberId", 0, "leaderId", 0, "decidedSequence", 2L)).build()
                .equals(health(member)));
            final MeterRegistry registry = member.getBean(MeterRegistry.class);
            assertNotNull(registry.get("synod.decided.sequence").gauge());
            await(() -> registry.get("synod.listener.commands").functionCounter().count() == 2);
            assertEquals(2, gauge(member, "synod.listener.sequence"));
            awaitSaved(member, "billing", 3);
        }
        assertThrows(IllegalStateException.class, node::metrics, "the context closes the node");

        try (ConfigurableApplicationContext member = applications.member(Billing.class, "--synod.cluster-name=shop",
            "--spring.main.lazy-initialization=true"))
        {
            append(member, order("bread"));
            assertCalls(member, "3 bread");
        }
    }

    @Test
    void aClientStartsBeforeTheClusterAndResumesAfterARestart() throws Exception
    {
        try (ConfigurableApplicationContext client = applications.client(Billing.class, "--consumer=shipping"))
        {
            assertInstanceOf(SynodClient.class, client.getBean(OrderedLog.class));
            assertEquals(Status.DOWN, health(client).getStatus());
            assertEquals(Map.of("problem", "no leader responds"), health(client).getDetails());

            try (ConfigurableApplicationContext member = applications.member(Texts.class))
            {
                append(client, order("tea"));
                assertCalls(client, "1 tea");
                assertCalls(member, order("tea"));
                await(() -> Status.UP.equals(health(client).getStatus()));

                awaitSaved(member, "shipping", 2);
                client.stop();
                append(member, order("milk"));
                try (ConfigurableApplicationContext next = applications.client(Billing.class, "--consumer=shipping"))
                {
                    assertCalls(next, "2 milk");
                }
                assertEquals(List.of(), List.copyOf(client.getBean(Recorder.class).calls));
            }
        }
    }

    @Test
    void aListenerThatThrowsStopsAtThatCommandAndTheHealthIsDown() throws Exception
    {
        try (ConfigurableApplicationContext member = applications.member(Picky.class))
        {
            append(member, "one", "poison", "three");
            await(() -> gauge(member, "synod.listener.failed") == 1);

            assertEquals(List.of("one"), List.copyOf(member.getBean(Recorder.class).calls));
            assertEquals(Status.DOWN, health(member).getStatus());
            assertEquals(Map.of("billing", "java.lang.IllegalStateException: cannot handle poison"),
                health(member).getDetails().get("failedListeners"));

            awaitSaved(member, "billing", 2);
            try (ConfigurableApplicationContext client = applications.client(Billing.class))
            {
                await(() -> gauge(client, "synod.listener.failed") == 1);
                final String failures = health(client).getDetails().get("failedListeners").toString();
                assertTrue(failures.matches("(?s).*DecodingException.*\\b2\\b.*"), failures);
            }
        }
    }

    @Test
    void aListenerFromTheFirstCommandRefusesATruncatedLog() throws Exception
    {
        try (ConfigurableApplicationContext member = applications.member(Newest.class,
            "--synod.options.segmentLength=4m", "--synod.options.retention.bytes=0"))
        {
            await(() ->
            {
                append(member, "x".repeat(500_000));
                return !member.getBean(SynodNode.class).metrics().contains("\nsynod_first_sequence 1\n");
            });
            try (ConfigurableApplicationContext client = applications.client(Rebuilding.class))
            {
                await(() -> health(client).getDetails().toString().contains("command 1 is no longer in the log"));
                assertEquals(List.of(), List.copyOf(client.getBean(Recorder.class).calls));
            }
        }
    }

    @Test
    void unnamedListenersStartWhereTheyAskAndContinueAfterAPause() throws Exception
    {
        try (ConfigurableApplicationContext member = applications.member(Advised.class))
        {
            final byte[] command = "old".getBytes(UTF_8);
            assertArrayEquals(command, member.getBean(SynodNode.class).submit(command).get());
            assertCalls(member, "advised old");

            try (ConfigurableApplicationContext client = applications.client(Newest.class))
            {
                member.stop();
                client.stop();
                append(client, "new");
                client.start();
                member.start();
                assertCalls(client, "new");
                assertCalls(member, "advised new");
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.oldformats.FormatMarks;
import io.synod.support.Causes;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Release 1.0.0 wrote {@code calls-1.0.0.txt} with {@link Registry#transcript}. */
@Tag("releases")
@Tag("jackson")
class ReleasedCallsTest
{
    private static final Path FILE = Path.of("src/test/resources/released/calls-1.0.0.txt");

    private final Host<Registry.State> host = new Host<>(Registry.create()).activateUnshaped(Registry.create());

    @Test
    void loggedCallsReplayWithTheMappingOfTheirRelease() throws IOException
    {
        final List<String> lines = Files.readAllLines(FILE);
        assertEquals(lines, Registry.transcript(host));
        final byte[] snapshot = Base64.getDecoder().decode(lines.get(lines.size() - 1));
        final Host<?> restored = new Host<>(Registry.create());
        restored.service.restore(new ByteArrayInputStream(snapshot));
        assertArrayEquals(snapshot, restored.snapshot());
    }

    private static Host<Registry.State> beforeVersion2()
    {
        return new Host<>(Registry.create().withVersion(2)).activateUnshaped(Registry.create());
    }

    /** It has no value that the released mapping omits. */
    private static Registry.Customer visible(final String name)
    {
        final Registry.Customer customer = Registry.Customer.named(name);
        customer.id = 0;
        customer.password = null;
        customer.visits = 0;
        return customer;
    }

    @Test
    void aCallThatWouldLoseAValueFailsAndChangesNothing()
    {
        final Registry registry = host.client(Registry.class);
        registry.register(visible("ann"));
        assertEquals(Reason.UNSUPPORTED,
            assertThrows(SynodException.class, () -> registry.register(Registry.Customer.named("bob"))).reason());
        assertEquals(1, registry.seen().size());
    }

    @Test
    void aNewClientWorksBeforeAndAfterTheActivationThatEndsTheLoss()
    {
        final Host<Registry.State> upgraded = beforeVersion2();
        final Registry registry = upgraded.client(Registry.class);
        assertEquals("42 null 0 ann BASIC ann@example.com",
            registry.register(visible("ann")).toString());
        final long sequence = upgraded.sequence;
        registry.register(visible("bob"));
        assertEquals(sequence + 1, upgraded.sequence);

        upgraded.activate(upgraded.service);
        assertEquals("42 pears 4 cy BASIC cy@example.com", registry.register(Registry.Customer.named("cy")).toString());
        upgraded.pass(Duration.ofMinutes(1));
        assertEquals(List.of("0 null 0 ann", "0 null 0 bob", "7 pears 3 cy", "timer 42 null 1 ann",
            "timer 42 null 1 bob", "timer 42 pears 4 cy"),
            registry.seen().stream().map(line -> line.split(" BASIC", 2)[0]).toList());
        assertEquals(List.of("null", "null", "pears"), upgraded.events(0).items().stream().map(event -> String.valueOf(
            Host.responsesOf(Registry.class).decodeEvent(event.json(), Registry.Customer.class).password)).toList());
    }

    @Test
    void aClientRecognizesTheRefusalOfJacksonsFormByAFieldOrByTheTextOfRelease110()
    {
        final byte[] call = ServiceClient.stubOf(Registry.class)
            .recordAction(registry -> registry.register(visible("ann"))).jacksonForm();
        final String refusal = new String(Host.active(Registry.create()).command(call), StandardCharsets.UTF_8);
        final String text = "a version with a new encoding was activated while the call was sent: retry it";
        final Predicate<String> isRecognized =
            response -> FormatMarks.isJacksonFormRefused(response.getBytes(StandardCharsets.UTF_8));

        assertTrue(refusal.contains("\"@inactive\",\"message\":\"" + text + "\""), refusal);
        assertTrue(isRecognized.test(refusal.replace(text, "another text")));
        assertTrue(isRecognized.test(refusal.replaceFirst(",\"fields.*", "}")));
        assertFalse(isRecognized.test(refusal.replace(text, "another text").replaceFirst(",\"fields.*", "}")));
    }

    @Test
    void aKeyFromBeforeTheActivationStillHasItsOutcome()
    {
        final Host<Registry.State> upgraded = beforeVersion2();
        final Supplier<String> call = () -> ServiceClient.of(Registry.class, upgraded.log())
            .withIdempotencyKey("key", Duration.ofHours(1)).blocking().register(visible("ann")).toString();
        final String first = call.get();
        upgraded.activate(upgraded.service);
        assertEquals(first, call.get());
        assertEquals(1, upgraded.client(Registry.class).seen().size());
    }

    @Test
    void theRequestsOfAnOldClientWorkInANewVersion()
    {
        assertEquals(
            "'result':{'first_name':'ann','id':42,'mail':'mailto:a','password':null,'tier':'basic','visits':1}",
            Host.active(Registry.create())
                .command("{'register':[{'id':7,'first_name':'ann','tier':'basic','mail':'mailto:a'}]}"));
    }

    @Test
    void callsFailAfterAFailureUntilTheCallerHasSeenOne()
    {
        try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(Registry::create).start())
        {
            final ServiceClient<Registry> client = ServiceClient.of(Registry.class, cluster.node(0));
            CompletableFuture<?> last = cluster.node(0).appendAsync(new byte[32 << 20]);
            for (int i = 0; i < 3; i++)
            {
                while (!last.isDone())
                {
                    YieldingIdleStrategy.INSTANCE.idle();
                }
                last = client.call(registry -> registry.register(visible("ann")));
            }

            assertEquals(Reason.AFTER_GAP, Causes.reasonOf(assertThrows(CompletionException.class, last::join)));
            client.call(registry -> registry.register(visible("bob"))).join();
            assertEquals(1, client.blocking().seen().size());
        }
    }

    @Test
    void aCommandIsNotSentAgainBehindALaterOne()
    {
        final Host<Registry.State> upgraded = beforeVersion2();
        final Queue<Runnable> delayed = new ArrayDeque<>();
        final AtomicBoolean delays = new AtomicBoolean();
        final ServiceClient<Registry> client = ServiceClient.of(Registry.class, upgraded.log(task ->
        {
            delayed.add(task);
            if (!delays.get())
            {
                delayed.remove().run();
            }
        }));
        client.call(registry -> registry.register(visible("ann"))).join();
        delays.set(true);
        upgraded.activate(upgraded.service);
        final CompletableFuture<?> first = client.call(registry -> registry.register(visible("bob")));
        final CompletableFuture<?> last = client.call(registry -> registry.register(visible("cy")));
        while (!delayed.isEmpty())
        {
            delayed.remove().run();
        }
        assertEquals(Reason.UNSUPPORTED, Causes.reasonOf(assertThrows(CompletionException.class, first::join)));
        last.join();
        assertEquals(List.of("0 null 0 ann BASIC ann@example.com", "0 null 0 cy BASIC cy@example.com"),
            upgraded.client(Registry.class).seen());
    }
}

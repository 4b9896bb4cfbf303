// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.reactivestreams.tck.TestEnvironment;
import org.reactivestreams.tck.flow.FlowPublisherVerification;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs the Reactive Streams TCK against the publishers of a node and a client. The TCK is written for TestNG, so its
 * test methods are called here as dynamic tests. Those named "untested" are placeholders without code.
 */
@Tag("slow")
@Tag("once")
final class PublisherTckTest
{
    private static final long SIGNAL_TIMEOUT_MS = 30_000;
    private static final long SILENCE_MS = 50;
    private static final long COLLECTION_MS = 1_000;

    @TempDir
    private Path directory;
    private Bus bus;

    @BeforeEach
    void start() throws Exception
    {
        bus = new Bus(directory);
        bus.fill(1000, 1);
        // Keeps the client's media driver running between the rules.
        bus.client.subscribe(Start.beginning(), Bus.IGNORE);
    }

    @AfterEach
    void stop()
    {
        bus.close();
    }

    @TestFactory
    Stream<DynamicTest> passesTheTck()
    {
        final List<Method> rules = Arrays.stream(FlowPublisherVerification.class.getMethods())
            .filter(method -> method.isAnnotationPresent(org.testng.annotations.Test.class))
            .filter(method -> !method.getName().startsWith("untested_"))
            .sorted(Comparator.comparing(Method::getName)).toList();
        assertTrue(rules.size() >= 30, "the TCK's tests were found");
        return Arrays.stream(Bus.Side.values()).flatMap(side -> rules.stream()
            // This rule connects a hundred times, and tests code that is the same for both.
            .filter(rule -> side == Bus.Side.NODE || !rule.getName().startsWith("stochastic_"))
            .map(rule -> DynamicTest.dynamicTest(side + " " + rule.getName(), () -> checkPatiently(side, rule))));
    }

    /** Rule 3.13 gives the garbage collector 100 ms, which a busy machine can miss. A real leak fails every time. */
    private void checkPatiently(final Bus.Side side, final Method rule) throws Throwable
    {
        for (int spare = rule.getName().startsWith("required_spec313") ? 4 : 0; spare > 0; spare--)
        {
            try
            {
                check(side, rule);
                return;
            }
            catch (final AssertionError ex)
            {
                System.out.println("repeating " + rule.getName() + ": " + ex.getMessage());
            }
        }
        check(side, rule);
    }

    /** The TCK skips an optional rule that is broken by throwing, so that fails here too. */
    private void check(final Bus.Side side, final Method rule) throws Throwable
    {
        final Verification verification = new Verification(bus.log(side));
        try
        {
            verification.setUp();
            rule.invoke(verification);
        }
        catch (final InvocationTargetException ex)
        {
            throw ex.getCause();
        }
        finally
        {
            CloseHelper.closeAll(verification.opened);
        }
    }

    private final class Verification extends FlowPublisherVerification<Message<String>>
    {
        private final OrderedLog log;
        private final List<Subscription> opened = new CopyOnWriteArrayList<>();

        Verification(final OrderedLog log)
        {
            super(new TestEnvironment(SIGNAL_TIMEOUT_MS, SILENCE_MS, SILENCE_MS), COLLECTION_MS);
            this.log = log;
        }

        /** The TCK needs streams of a given length, so this view of the log closes its subscriptions there. */
        @Override
        public Flow.Publisher<Message<String>> createFlowPublisher(final long length)
        {
            final OrderedLog view = (OrderedLog)Proxy.newProxyInstance(
                OrderedLog.class.getClassLoader(), new Class<?>[] { OrderedLog.class }, (proxy, method, arguments) ->
                "subscribe".equals(method.getName()) ? subscribe(length, (CommandHandler)arguments[1]) :
                    InvocationHandler.invokeDefault(proxy, method, arguments));
            return view.publisher(Start.sequence(1), Codec.utf8());
        }

        private Subscription subscribe(final long last, final CommandHandler handler)
        {
            final AtomicReference<Subscription> own = new AtomicReference<>();
            own.set(log.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
            {
                handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
                if (sequence == last)
                {
                    own.get().close();
                }
            }));
            opened.add(own.get());
            if (last == 0)
            {
                own.get().close();
            }
            return own.get();
        }

        @Override
        public Flow.Publisher<Message<String>> createFailedFlowPublisher()
        {
            final SynodClient closed = SynodClient.builder(bus.cluster.members()).connect();
            closed.close();
            return closed.publisher(Start.beginning(), Codec.utf8());
        }
    }
}

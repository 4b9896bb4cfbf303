// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

import io.synod.Message;
import io.synod.protocol.ConfigException;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

@Tag("slow")
@Tag("once")
class StartupErrorsTest
{
    private static final String MEMBERS = "--synod.members=0=127.0.0.1:" + LoopbackPorts.find(1)[0];

    /** Without the other auto-configurations, which take most of an application's startup time. */
    @ImportAutoConfiguration(SynodAutoConfiguration.class)
    static final class Starter
    {
    }

    static final class TwoParameters
    {
        @SynodListener
        void on(final String text, final long sequence)
        {
        }
    }

    static final class Returns
    {
        @SynodListener
        String on(final String text)
        {
            return text;
        }
    }

    static final class NoCodec
    {
        @SynodListener
        void on(final Message<Path> path)
        {
        }
    }

    static final class NoType
    {
        @SynodListener
        void on(final Message<?> message)
        {
        }
    }

    @Scope("prototype")
    static final class Prototype
    {
        @SynodListener
        void on(final String text)
        {
        }
    }

    static final class Named
    {
        @SynodListener(name = "first")
        void first(final String text)
        {
        }

        @SynodListener(name = "${second}")
        void second(final String text)
        {
        }
    }

    static final class Attributes
    {
        @SynodListener(topic = "orders", group = "billing", concurrency = "${threads:1}", errorPolicy = "errors")
        void on(final String text)
        {
        }
    }

    static final class NoGroup
    {
        @SynodListener(topic = "orders")
        void on(final String text)
        {
        }
    }

    static final class GroupOfALog
    {
        @SynodListener(log = "orders", group = "billing")
        void on(final String text)
        {
        }
    }

    static final class MessageOfATopic
    {
        @SynodListener(topic = "orders", group = "billing")
        void on(final Message<String> message)
        {
        }
    }

    @EnableAsync
    static final class WithAsync
    {
    }

    @Import(WithAsync.class)
    static class AsyncMethod
    {
        @Async
        @SynodListener(topic = "orders", group = "billing")
        void on(final String text)
        {
        }
    }

    @Async
    @Import(WithAsync.class)
    static class AsyncClass
    {
        @SynodListener
        void on(final String text)
        {
        }
    }

    /** Passes the check for {@code @Async}, and fails a later one. */
    @Import(WithAsync.class)
    static class OtherMethodIsAsync
    {
        @SynodListener(name = "same")
        void first(final String text)
        {
        }

        @SynodListener(name = "same")
        void second(final String text)
        {
        }

        @Async
        void notifyOthers()
        {
        }
    }

    private static Throwable failureOf(final Class<?> beans, final String arguments)
    {
        final SpringApplicationBuilder application = new SpringApplicationBuilder(Starter.class, beans)
            .registerShutdownHook(false).properties("logging.level.root=off", "spring.main.banner-mode=off");
        return assertThrows(RuntimeException.class, () -> application.run(arguments.split(" ")).close());
    }

    private static void assertFails(final Class<?> beans, final String arguments, final String expected)
    {
        final String message = NestedExceptionUtils.getMostSpecificCause(failureOf(beans, arguments)).getMessage();
        assertTrue(message.contains(expected), message);
    }

    static Stream<Arguments> badListeners()
    {
        return Stream.of(
            arguments(TwoParameters.class, "", "TwoParameters.on must return void and have one parameter"),
            arguments(Returns.class, "", "Returns.on must return void"),
            arguments(NoCodec.class, "", "NoCodec.on needs a codec: define a bean of type Codec<java.nio.file.Path>"),
            arguments(NoType.class, "", "NoType.on must declare the class of its value"),
            arguments(NoGroup.class, "", "NoGroup.on needs either a group"),
            arguments(GroupOfALog.class, "", "GroupOfALog.on needs a topic for its group"),
            arguments(MessageOfATopic.class, "", "must take a TopicRecord if it reads a topic"),
            arguments(Attributes.class, "--threads=many", "needs a positive number for concurrency"),
            arguments(Attributes.class, "", "needs a bean named 'errors' of type ErrorPolicy"),
            arguments(AsyncMethod.class, "", "AsyncMethod.on must not be @Async"),
            arguments(AsyncClass.class, "", "AsyncClass.on must not be @Async"),
            arguments(OtherMethodIsAsync.class, "", "are both named 'same'"),
            arguments(Prototype.class, "", "Prototype.on must belong to a singleton bean"),
            arguments(Named.class, "--second=first", "are both named 'first'"),
            arguments(Named.class, "--second=", "Named.second has no value for its name ${second}"),
            arguments(Named.class, "", "second"),
            arguments(Named.class, "--second=zw\u00f6lf", "Named.second cannot start: the name of a subscription"));
    }

    @ParameterizedTest
    @MethodSource
    void badListeners(final Class<?> beans, final String argument, final String expected)
    {
        assertFails(beans, MEMBERS + ' ' + argument, expected);
    }

    @Test
    void badProperties(@TempDir final Path directory)
    {
        final String data = " --synod.data-directory=" + directory;
        assertFails(Starter.class, "", "synod.members is not set");
        assertFails(Starter.class, "--synod.member-id=0" + data, "synod.members is not set");
        assertFails(Starter.class, MEMBERS + " --synod.member-id=0", "set both synod.member-id and synod.data-dir");
        assertFails(Starter.class, MEMBERS + data, "set both synod.member-id and synod.data-directory");
        assertFails(Starter.class, MEMBERS + " --synod.memberd=0", "synod.memberd");
        assertFails(Starter.class, MEMBERS + " --synod.options.responseHots=a", "did you mean responseHost?");
        assertFails(Starter.class, MEMBERS + " --synod.keys=" + directory.resolve("absent.keys"), "absent.keys");
        assertFails(Starter.class, MEMBERS + " --synod.keys=", "synod.keys is empty");
        assertFails(Starter.class, MEMBERS + " --synod.secret=${NOT_SET}", "was not expanded");
    }

    @Test
    void bootReportsAConfigurationErrorWithoutAStackTrace()
    {
        final Throwable failure = new IllegalStateException(new ConfigException("the cause"));
        final FailureAnalyzer analyzer = SpringFactoriesLoader.forDefaultResourceLocation()
            .load(FailureAnalyzer.class, null, (type, name, ex) -> {}).stream()
            .filter(ConfigFailureAnalyzer.class::isInstance).findFirst().orElseThrow();

        assertEquals("Synod cannot start: the cause", analyzer.analyze(failure).getDescription());
    }
}

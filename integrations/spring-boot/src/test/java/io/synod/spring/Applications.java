// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Starts Boot applications for a cluster of one member. */
final class Applications
{
    private final String members = "--synod.members=0=127.0.0.1:" + LoopbackPorts.find(1)[0];
    private final Path directory;

    @EnableAutoConfiguration
    static final class Boot
    {
    }

    Applications(final Path directory)
    {
        this.directory = directory;
    }

    ConfigurableApplicationContext member(final Class<?> beans, final String... arguments)
    {
        return client(beans, with(arguments, "--synod.member-id=0", "--synod.data-directory=" + directory));
    }

    ConfigurableApplicationContext client(final Class<?> beans, final String... arguments)
    {
        return run(beans, with(arguments, members));
    }

    static ConfigurableApplicationContext run(final Class<?> beans, final String... arguments)
    {
        return new SpringApplicationBuilder(Boot.class, beans).bannerMode(Banner.Mode.OFF).registerShutdownHook(false)
            .properties("logging.level.root=warn", "spring.autoconfigure.exclude=" +
                DataSourceAutoConfiguration.class.getName()).run(arguments);
    }

    static Health health(final ApplicationContext context)
    {
        return ((HealthIndicator)context.getBean(HealthContributorRegistry.class).getContributor("synod")).health();
    }

    static void await(final Callable<Boolean> condition) throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(10);
        final long startNs = System.nanoTime();
        while (!condition.call())
        {
            assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(60), "timed out");
            idle.idle();
        }
    }

    static String[] with(final String[] arguments, final String... more)
    {
        final List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthContributorRegistry;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The starter in an application whose dependencies are managed by Spring Boot 3. */
@Tag("slow")
@Tag("once")
class Boot3Test
{
    record Order(String item, int count)
    {
    }

    @EnableAutoConfiguration
    static final class Shop
    {
        final CompletableFuture<Order> billed = new CompletableFuture<>();

        @Bean
        static NewTopic orders()
        {
            return new NewTopic("orders", 1);
        }

        @SynodListener(topic = "orders", group = "billing")
        void onOrder(final Order order)
        {
            if (!billed.complete(order))
            {
                throw new IllegalStateException("one order is enough");
            }
        }
    }

    @Test
    void topicsJsonAndHealthWork(@TempDir final Path directory) throws Exception
    {
        assertTrue(SpringBootVersion.getVersion().startsWith("3."));
        assertThrows(ClassNotFoundException.class,
            () -> Class.forName("org.springframework.boot.health.contributor.HealthIndicator"));
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Shop.class)
            .registerShutdownHook(false).properties("logging.level.root=warn", "spring.main.banner-mode=off")
            .run("--synod.members=0=127.0.0.1:" + LoopbackPorts.find(1)[0], "--synod.member-id=0",
                "--synod.data-directory=" + directory, "--synod.options.named-logs=true"))
        {
            final HealthIndicator indicator =
                (HealthIndicator)context.getBean(HealthContributorRegistry.class).getContributor("synod");
            context.getBean(SynodTemplate.class).send("orders", "ann", new Order("tea", 2)).get();
            assertEquals(new Order("tea", 2), context.getBean(Shop.class).billed.get());
            assertEquals(Health.up().build(), indicator.getHealth(false));

            context.getBean(SynodTemplate.class).send("orders", "ann", new Order("milk", 1)).get();
            final IdleStrategy idle = new SleepingMillisIdleStrategy(10);
            while (Status.UP.equals(indicator.health().getStatus()) && !Thread.currentThread().isInterrupted())
            {
                idle.idle();
            }
            final Health health = indicator.getHealth(true);
            assertEquals(Status.DOWN, health.getStatus());
            assertTrue(health.getDetails().get("failedListeners").toString().contains("one order is enough"),
                health::toString);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import io.synod.OrderedLog;
import io.synod.services.ChecksCaller;
import io.synod.services.Command;
import io.synod.services.Service;
import io.synod.services.ServiceClient;
import io.synod.services.ServiceContext;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The beans of the manual's section on services. */
@Tag("slow")
class ServiceStarterTest
{
    record Deposit(String account, long amount)
    {
    }

    interface Bank
    {
        @Command
        long deposit(Deposit deposit);

        @Command
        @ChecksCaller
        long withdraw(long amount);
    }

    static final class BankState implements Bank
    {
        private final Map<String, Long> balances = new TreeMap<>();
        private final ServiceContext context;

        BankState(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public long withdraw(final long amount)
        {
            return deposit(new Deposit(context.caller().orElseThrow().name(), -amount));
        }

        @Override
        public long deposit(final Deposit deposit)
        {
            return balances.merge(deposit.account(), deposit.amount(), Long::sum);
        }
    }

    static final class BankConfiguration
    {
        @Bean
        static Service<BankState> bankService()
        {
            return Service.of(Bank.class, BankState::new);
        }

        @Bean
        static Bank bank(final OrderedLog log)
        {
            return Service.client(Bank.class, log);
        }

        @Bean
        static ServiceClient<Bank> bankClient(final OrderedLog log)
        {
            return ServiceClient.of(Bank.class, log);
        }
    }

    @Test
    void oneConfigurationRunsTheServiceOnAMemberAndInjectsItsClientEverywhere(@TempDir final Path directory)
    {
        final Applications applications = new Applications(directory);
        try (ConfigurableApplicationContext member = applications.member(BankConfiguration.class);
            ConfigurableApplicationContext client = applications.client(BankConfiguration.class))
        {
            assertEquals(30, member.getBean(Bank.class).deposit(new Deposit("ann", 30)));
            assertEquals(50, client.getBean(Bank.class).deposit(new Deposit("ann", 20)));
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void twoApplicationsWithLeastRightsRepeatACallThatTakesEffectOnce(@TempDir final Path directory)
    {
        final Path cluster = directory.resolve("cluster.keys");
        final Path ann = directory.resolve("ann.keys");
        KeyFile.write(cluster, Keys.create());
        KeyFile.write(ann, KeyFile.read(cluster).forClient(Party.client("ann", Party.Right.parse("append"), "ann/")));
        final Applications applications = new Applications(directory.resolve("data"));
        try (var member = applications.member(BankConfiguration.class, "--synod.keys=" + cluster))
        {
            member.getBean(Bank.class).deposit(new Deposit("ann", 30));
            for (int attempt = 0; attempt < 2; attempt++)
            {
                try (var client = applications.client(BankConfiguration.class, "--synod.keys=" + ann))
                {
                    final ServiceClient<Bank> bank = client.getBean(ServiceClient.class);
                    assertEquals(20, bank.withIdempotencyKey("17", Duration.ofHours(1)).blocking().withdraw(10));
                }
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import io.synod.OrderedLog;
import io.synod.services.Command;
import io.synod.services.Service;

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
    }

    static final class BankState implements Bank
    {
        private final Map<String, Long> balances = new TreeMap<>();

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
}

// SPDX-License-Identifier: Apache-2.0
package bank;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import io.synod.OrderedLog;
import io.synod.processes.FreePorts;
import io.synod.services.Service;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Timeout(240)
class SpringTest
{
    @EnableAutoConfiguration
    static final class Application
    {
        @Bean
        Service<BankState> service()
        {
            return Service.of(Bank.class, BankState::new);
        }

        @Bean
        Bank bank(final OrderedLog log)
        {
            return Service.client(Bank.class, log);
        }
    }

    @Test
    void theStarterRunsAMemberAndRestartsIt(@TempDir final Path directory) throws Exception
    {
        final String members = FreePorts.members(1);
        for (final long left : new long[]{70, 40})
        {
            try (ConfigurableApplicationContext context = SpringApplication.run(Application.class,
                "--synod.members=" + members, "--synod.member-id=0", "--synod.data-directory=" + directory))
            {
                assertEquals(left, context.getBean(Bank.class).transfer("ann", "bob", 30));
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.synod.Caller;

/** A service that keeps a balance for each caller. */
interface Wallets
{
    /** Fails after the change if the amount is negative. */
    @Command
    @ChecksCaller
    long add(long amount);

    @Query
    @ChecksCaller
    String whoAmI();

    @Command
    String pad(Set<String> ignored, int length);

    /** Asks for the caller without the annotation. */
    @Command
    void pry();

    static Service<State> create()
    {
        return Service.of(Wallets.class, State::new);
    }

    final class State implements Wallets
    {
        final Map<String, Long> balances = new TreeMap<>();
        private final ServiceContext context;

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public long add(final long amount)
        {
            final long balance = balances.merge(context.caller().map(Caller::name).orElse(""), amount, Long::sum);
            if (amount < 0)
            {
                throw new IllegalStateException("negative".repeat(100));
            }
            return balance;
        }

        @Override
        public String whoAmI()
        {
            return context.caller().map(Caller::name).orElse("unnamed");
        }

        @Override
        public String pad(final Set<String> ignored, final int length)
        {
            return "é".repeat(length / 2);
        }

        @Override
        public void pry()
        {
            add(1);
        }
    }
}

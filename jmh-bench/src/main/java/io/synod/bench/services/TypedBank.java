// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.services;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.synod.services.Command;
import io.synod.services.Emits;
import io.synod.services.Service;
import io.synod.services.ServiceContext;

/** The bank of the services tutorial. */
@Emits(TypedBank.Paid.class)
public interface TypedBank
{
    List<String> ACCOUNTS = IntStream.range(0, 1000).mapToObj(number -> "user-" + number).toList();

    /** Tells a payee of a payment. */
    record Paid(long amount)
    {
    }

    /** Returns the payer's balance, or -1 if it is too low. */
    @Command
    long transfer(String from, String to, long amount);

    /** Like {@link #transfer}, and emits an event for the payee. */
    @Command
    long pay(String from, String to, long amount);

    static Service<State> create()
    {
        return Service.of(TypedBank.class, State::new);
    }

    /** Every account starts with a million. */
    final class State implements TypedBank
    {
        private final Map<String, Long> balances = new LinkedHashMap<>();
        private final ServiceContext context;

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public long transfer(final String from, final String to, final long amount)
        {
            final long left = balances.getOrDefault(from, RawBank.INITIAL) - amount;
            if (amount < 0 || left < 0)
            {
                return -1;
            }
            balances.put(from, left);
            balances.put(to, balances.getOrDefault(to, RawBank.INITIAL) + amount);
            return left;
        }

        @Override
        public long pay(final String from, final String to, final long amount)
        {
            context.emit(to, new Paid(amount));
            return transfer(from, to, amount);
        }
    }
}

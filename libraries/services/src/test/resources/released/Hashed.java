// SPDX-License-Identifier: Apache-2.0
package com.example;

import java.util.*;

import io.synod.services.*;

// hashes-1.1.0.txt has the class files that javac 17 has made of this, and what release 1.1.0 derives from them.
public interface Hashed
{
    @Command
    long run(int code, Order order);

    record Order(String name, long amount)
    {
    }

    /** Has each kind of constant, both switches, a wide instruction, a handler and bootstrap methods. */
    class Plain implements Hashed
    {
        final List<Order> orders = new ArrayList<>();
        long sum = 1L << 40;

        public long run(int code, final Order order)
        {
            switch (code)
            {
                case 1, 2, 3 -> code += 1000;
                default -> orders.removeIf(each -> each.amount() > 100_000);
            }
            switch (code)
            {
                case -7 -> sum += (long)(2.5f * code + 0.1);
                case 70_000 -> sum += new int[2][code].length + new String[1].length;
            }
            try
            {
                return sum + Long.parseLong("\u00e9\0" + order.name()) + Order.class.getName().length();
            }
            catch (final NumberFormatException ex)
            {
                return (Object)order instanceof Comparable ? -1 : sum;
            }
        }
    }

    /** Only a version with shapes can store its field. */
    class Shaped extends Plain
    {
        Cell cell = new Cell(3);
    }

    class Cell
    {
        long value;

        Cell(final long value)
        {
            this.value = value;
        }
    }
}

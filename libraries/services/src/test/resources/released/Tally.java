// SPDX-License-Identifier: Apache-2.0
package com.example;

import io.synod.services.*;

// Release 1.1.0 wrote one-jar-1.1.0.txt with each of the parts in place of the upper-case name.
/* OWN */
public interface Tally
{
    @Command
    void add(long amount);

    @Query
    long sum();

    class State implements Tally
    {
        final org.parts.Parts.STATE part = new org.parts.Parts.STATE();

        public void add(final long amount)
        {
            part.put(amount);
        }

        public long sum()
        {
            return part.sum();
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.demo;

import java.nio.charset.StandardCharsets;

/** Generates unique commands. */
final class GeneratedCommands implements CommandSource
{
    private static final int ACCOUNTS = 100;
    private static final int STEP = 37;

    private int made;

    @Override
    public byte[] next()
    {
        made++;
        final String command = "transfer " + made + ": " + made % 1000 + " from account " + made % ACCOUNTS +
            " to account " + (made + STEP) % ACCOUNTS;
        return command.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public boolean isEnded()
    {
        return false;
    }
}

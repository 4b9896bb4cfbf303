// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.concurrent.Callable;

import picocli.CommandLine.Command;

import io.synod.protocol.ConfigException;

/** Keeps the name of a removed command, so that scripts which call it get a clear error. */
@Command(name = RemovedCommand.NAME, hidden = true)
final class RemovedCommand implements Callable<Integer>
{
    static final String NAME = "model";

    @Override
    public Integer call()
    {
        throw new ConfigException(
            "this command was removed, because its estimates were valid for only one machine. Measure yours with " +
            "./synod bench compare");
    }
}

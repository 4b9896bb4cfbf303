// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

import io.synod.bench.BenchMain;

/** Runs the JMH microbenchmarks. */
@Command(name = "jmh", description = "Runs the JMH microbenchmarks, with JMH's own arguments; see bench jmh -h.")
final class JmhCommand implements Callable<Integer>
{
    @Unmatched
    private final List<String> arguments = new ArrayList<>();

    @Override
    public Integer call() throws IOException, URISyntaxException
    {
        BenchMain.main(arguments.toArray(new String[0]));
        return 0;
    }
}

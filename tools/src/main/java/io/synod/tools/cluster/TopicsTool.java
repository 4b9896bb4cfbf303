// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import picocli.CommandLine.Command;

import io.synod.NamedLogs;
import io.synod.topics.Topics;

/** The base of the commands for topics and consumer groups. */
@Command(footer = {
    "",
    "Exit codes: 0 success; 1 the cluster rejected the request, or a record could not be sent or read; 2 usage " +
        "error or a missing right; 3 the cluster does not respond."
})
abstract class TopicsTool extends LogsTool
{
    static final String TOPIC = "The topic's name.";

    abstract int run(Topics topics) throws InterruptedException;

    @Override
    final int run(final NamedLogs logs) throws InterruptedException
    {
        return run(Topics.on(logs));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.server;


/**
 * Refuses subscriptions and backups to the clients below a log's {@link ReaderLevel}. They get no response, because
 * their releases know no such refusal. So a subscriber waits, and a backup fails with a timeout.
 */
final class ReaderCheck
{
    private final ConnectionTable connections;
    private final MemberServices services;
    private final OldReaders oldReaders;
    private final boolean isNamedLog;
    private ReaderLevel needed = ReaderLevel.ANY;

    ReaderCheck(final ConnectionTable connections, final MemberServices services, final ResponseLinks links)
    {
        this.connections = connections;
        this.services = services;
        oldReaders = links.clients().oldReaders;
        isNamedLog = links.isNamedLog();
    }

    /** Sets the level, and disconnects the readers below it. */
    void require(final ReaderLevel level)
    {
        needed = level;
        connections.forgetIf(connection -> connection.isReader && !level.admits(connection.version));
    }

    int undeclaredOnNode()
    {
        return oldReaders.undeclared();
    }

    /** Call this while the request is being read, because it uses the sender's credentials. */
    boolean admits(final long connectionId, final long nowNs)
    {
        final Connection connection = connections.served(connectionId);
        if (connection == null)
        {
            return false;
        }
        if (!needed.admits(connection.version))
        {
            final String text = nameOf(connection) + " is not known to run release " + needed.release() + " or later";
            oldReaders.onRefused(text, nowNs);
            services.onRefused("refused a reader of " + services.logName() + ": " + text);
            return false;
        }
        if (isNamedLog && !connection.isReader && !ReaderLevel.DECLARED.admits(connection.version))
        {
            connection.isUndeclaredReader = true;
            oldReaders.addUndeclared(1);
            services.onOldReader(nameOf(connection) + " reads " + services.logName() + " with release 0.3.0 or older");
        }
        connection.isReader = true;
        return true;
    }

    private String nameOf(final Connection connection)
    {
        final String name = services.client();
        return (name.isEmpty() ? "the client" : "client '" + name + "'") + " at " + connection.endpoint();
    }
}

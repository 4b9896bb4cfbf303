// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.protocol.Disconnect;
import io.synod.kafka.protocol.Session;

/**
 * The connection on which a producer sends one kind of request. A client that gives a request up closes its connection,
 * but the request may still arrive. The protocol does not number transactions, so that request could take effect in the
 * producer's next transaction (KAFKA-17754).
 */
final class NewestConnection
{
    private long number;
    /** False for a producer of an earlier term, which may have moved on to another gateway and come back. */
    private boolean isKnown;

    /** Notes that the producer has got a new epoch, for which no request can be on its way yet. */
    void onNewEpoch()
    {
        number = 0;
        isKnown = true;
    }

    /** Throws if the client may have given up the request that has arrived on this connection. */
    void check(final Session session)
    {
        checkOpen(session);
        if (session.number() < number)
        {
            throw new Disconnect("it has sent a request for a transaction that has moved to a newer connection");
        }
        isKnown |= session.number() == number;
        number = session.number();
        if (!isKnown && session.namesItsSoftware())
        {
            // Only a client that still uses the connection sends the request again. KafkaJS would give up instead. It
            // never repeats such a request, and so cannot reach its next transaction while one is on its way.
            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
        }
    }

    static void checkOpen(final Session session)
    {
        if (session.closed().isDone())
        {
            throw new Disconnect("it has given up a request for a transaction");
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;

import io.synod.SynodException;
import io.synod.failure.Reason;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TaskTest
{
    @Test
    void retriesWhatTheManualCallsTransient()
    {
        for (final Exception failure : List.of(new TimeoutException(), new RollbackException(),
            new ExecutionException(new SynodException(Reason.NO_LEADER, "")), new SQLException("", "08006"),
            new KafkaException(new NotEnoughReplicasException("")), new Task.Retry("", new IOException())))
        {
            assertTrue(Task.isTransient(failure), failure.toString());
        }
    }

    @Test
    void retriesNothingElse()
    {
        for (final Exception failure : List.of(new SaslAuthenticationException(""), new IOException(),
            new Task.Retry("", new SaslAuthenticationException("")), new HeuristicMixedException(),
            new CorruptRecordException(), new SQLException("", "23505"), new SynodException(Reason.UNSUPPORTED, ""),
            new SynodException(Reason.WRONG_CREDENTIALS, "", new TimeoutException())))
        {
            assertFalse(Task.isTransient(failure), failure.toString());
        }
    }
}

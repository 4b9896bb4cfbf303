// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.soak.ledger.Loss;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StopTest
{
    private static final Loss DROP = Loss.drop("orders/1", 1, 2);
    private static final Loss RESTORE = Loss.rollback(Loss.ALL_LOGS, 1, 2, 3);

    private static Stop stop(final String task, final String reason, final String... logs)
    {
        return new Stop(task, reason, "", List.of(logs));
    }

    @Test
    void onlyATaskThatUsesTheLogMayStop()
    {
        assertTrue(stop("billing", "NO_SUCH_LOG", "orders/").follows(DROP));
        assertFalse(stop("outbox", "NO_SUCH_LOG", "outbox/").follows(DROP));
        assertFalse(stop("etcd", "CLUSTER_REPLACED").follows(RESTORE));
        assertFalse(stop("imports", "CLUSTER_REPLACED", "imports").follows(Loss.none(List.of("settings"), 1)));
    }

    @Test
    void onlyThePartitionThatHasLostRecordsMayHaveAnInvalidPosition()
    {
        assertTrue(stop("billing", "INVALID_POSITION", "orders/1").follows(DROP));
        assertFalse(stop("billing", "INVALID_POSITION", "orders/0").follows(DROP));
        assertFalse(stop("billing", "INVALID_POSITION", "orders/1").follows(Loss.none(Loss.ALL_LOGS, 1)));
    }

    @Test
    void theReasonMustFitTheLoss()
    {
        assertTrue(stop("billing", "CLUSTER_REPLACED", "orders/").follows(RESTORE));
        assertTrue(stop("sink", "CLUSTER_REPLACED", "orders/").follows(DROP));
        assertTrue(stop("settings-watch", "TRUNCATED", "settings").follows(RESTORE));
        assertFalse(stop("billing", "NO_SUCH_LOG", "orders/").follows(RESTORE));
        assertFalse(stop("billing", "TRUNCATED", "orders/").follows(RESTORE));
        assertFalse(stop("billing", "CLUSTER_REPLACED", "orders/").follows(DROP));
        assertFalse(stop("billing", "NONE", "orders/").follows(DROP));
    }
}

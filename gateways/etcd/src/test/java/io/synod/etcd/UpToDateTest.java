// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Arrays;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;

import io.synod.transport.client.MemberStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Whether all members support users and long values, judging by their statuses. */
final class UpToDateTest
{
    private static MemberStatus status(final String release, final int featureLevel)
    {
        final MemberStatus status = new MemberStatus();
        status.release = release;
        status.featureLevel = featureLevel;
        return status;
    }

    @Test
    void theFeatureLevelSpeaksForAMemberThatIsDown()
    {
        assertTrue(ClusterView.isUpToDate(Arrays.asList(status("1.0.0", 5), null)));
    }

    @Test
    void withoutALevelASilentMemberIsAReasonToRetry()
    {
        final StatusRuntimeException failure = assertThrows(StatusRuntimeException.class,
            () -> ClusterView.isUpToDate(Arrays.asList(status("0.3.0", 0), null)));

        assertEquals(Status.Code.UNAVAILABLE, failure.getStatus().getCode());
        assertTrue(ClusterView.isUpToDate(Arrays.asList(status("0.3.0", 0), status("0.0.3", 0))));
        assertFalse(ClusterView.isUpToDate(Arrays.asList(status("", 0), null)));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.nio.ByteBuffer;

import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.machines.DirectLog;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class CopyVersionTest
{
    @Test
    void anAnswerToACopyEndsWithTheVersionThatThePreviousReleaseReads()
    {
        final DirectLog log = new DirectLog(new TreeMachine());
        log.submit(TreeRequest.follow()).join();

        final byte[] answer = log.query(new CopiedTree().query(), Consistency.LOCAL).join();

        assertEquals(7, ByteBuffer.wrap(answer).getInt(answer.length - Integer.BYTES));
    }
}

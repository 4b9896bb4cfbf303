// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.store.Store;

/** Tests of what two programs share, each with a store of its own on one cluster. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
abstract class TwoPrograms
{
    /** That of the first program, which can lose commands and answers. */
    UnsureLog log;
    Store store;
    Store other;

    @BeforeEach
    final void start()
    {
        log = new UnsureLog(TestCluster.node());
        store = Store.on(log);
        other = Store.on(TestCluster.node());
    }

    @AfterEach
    final void stop()
    {
        store.close();
        other.close();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.SynodException;

import static io.synod.client.aeron.RivalWatch.PATIENCE_NS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class RivalWatchTest
{
    private final List<String> warnings = new ArrayList<>();
    private final RivalWatch watch = new RivalWatch("billing", 0, warnings::add);

    @Test
    void aSoleReaderIsNeverWarned()
    {
        watch.onOwnPosition(5);
        watch.check(5, 5, 0);
        watch.check(5, 9, 2 * PATIENCE_NS);
        watch.onClose(5, 9);

        assertEquals(List.of(), warnings);
    }

    @Test
    void aReaderFailsOnlyIfItStaysBehindAnother()
    {
        watch.check(20, 5, PATIENCE_NS);
        watch.check(20, 20, 3 * PATIENCE_NS);
        watch.check(90, 30, 5 * PATIENCE_NS);

        final Exception failure = assertThrows(SynodException.class, () -> watch.check(90, 31, 6 * PATIENCE_NS));
        assertTrue(failure.getMessage().endsWith("start it at 31"), failure.getMessage());
        assertEquals(1, warnings.size());
    }

    @Test
    void aProbeShowsAReaderThatIsNotAhead()
    {
        watch.onOwnPosition(5);
        assertTrue(watch.takeProbe(PATIENCE_NS));
        assertFalse(watch.takeProbe(PATIENCE_NS + 1));
        watch.check(7, 9, PATIENCE_NS + 2);

        assertEquals(1, warnings.size());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.nio.file.Path;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A container has a mount at /data, whether or not its host has mounted the volume. */
final class DataVolumeTest
{
    private static DataVolume withRoot(final String root)
    {
        return new DataVolume(Path.of("/data/member"), Path.of("/data"), Path.of(root), true);
    }

    @ParameterizedTest
    @CsvSource({ "/,/mnt/disk", "/synod,/mnt/disk/synod" })
    void theHostsBareMountPointIsRefused(final String before, final String now)
    {
        assertThrows(ConfigException.class, () -> withRoot(now).checkPredecessor(1, withRoot(before).id()));
    }

    @ParameterizedTest
    @CsvSource({ "/,/", "/synod,/synod", "/volumes/pvc-1,/volumes/pvc-2", "/volumes/pvc-1,/" })
    void aNewVolumeIsAccepted(final String before, final String now)
    {
        assertDoesNotThrow(() -> withRoot(now).checkPredecessor(1, withRoot(before).id()));
    }
}

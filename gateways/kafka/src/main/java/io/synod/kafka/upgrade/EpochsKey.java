// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.upgrade;

/**
 * The second key with which a gateway registers. Gateways of 1.1.0 leave a gateway without it out of their list of
 * brokers.
 */
public final class EpochsKey
{
    private EpochsKey()
    {
    }

    public static String of(final String brokerKey)
    {
        return brokerKey + "/epochs";
    }
}

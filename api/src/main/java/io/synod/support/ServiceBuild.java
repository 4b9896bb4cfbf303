// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.io.Serializable;

import io.synod.support.upgrade.PreviousSchemas;

/**
 * What a member and a simulation need to know about the code of a service.
 *
 * @param remarks       follows the schema in an activation, and identifies the code.
 * @param oldestVersion the oldest version that the code can still run.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record ServiceBuild(byte[] remarks, int oldestVersion, Blueprint blueprint, PreviousSchemas previous)
{
    /** Creates the newest version of the service without the application's factory, so also in another JVM. */
    public interface Blueprint extends Serializable
    {
        Class<?> implementation();

        /** Returns a state machine. Throws {@link IllegalArgumentException} if its constructor needs arguments. */
        Object create();
    }
}

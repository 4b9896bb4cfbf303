// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.io.Serializable;

/**
 * What a member and a simulation need to know about the code of a service.
 *
 * @param baseSchema    the schema that release 0.3.0 derives from the same code. It is activated instead of the full
 *                      one while a member runs that release.
 * @param schemaOf100   likewise, for release 1.0.0.
 * @param schemaOf110   likewise, for release 1.1.0.
 * @param remarks       follows the schema in an activation since release 1.1.0. Later releases must agree on it.
 * @param oldestVersion the oldest version that the code can still run.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record ServiceBuild(
    byte[] baseSchema, byte[] schemaOf100, byte[] schemaOf110, byte[] remarks, int oldestVersion, Blueprint blueprint)
{
    /** Creates the newest version of the service without the application's factory, so also in another JVM. */
    public interface Blueprint extends Serializable
    {
        Class<?> implementation();

        /** Returns a state machine. Throws {@link IllegalArgumentException} if its constructor needs arguments. */
        Object create();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.support.upgrade;

/**
 * The schemas that a member of release 1.1.0 derives from the same code of a service.
 *
 * @param activated what it activates, and compares in its polls.
 * @param status    what the field {@code schemaHash} of its VersionStatus covers.
 * @param detail    what the field {@code detailHash} covers.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record PreviousSchemas(byte[] activated, byte[] status, byte[] detail)
{
    /** For a state machine whose schema does not depend on the release. */
    public static PreviousSchemas of(final byte[] schema)
    {
        return new PreviousSchemas(schema, schema, schema);
    }
}

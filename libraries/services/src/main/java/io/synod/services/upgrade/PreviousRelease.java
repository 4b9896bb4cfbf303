// SPDX-License-Identifier: Apache-2.0
package io.synod.services.upgrade;

import io.synod.services.json.Schema;
import io.synod.support.upgrade.PreviousSchemas;

/** What release 1.1.0 expects of a service's members. */
public final class PreviousRelease
{
    /** Its members and clients recognize the refusal of a call in Jackson's form only by this text. */
    public static final String WRONG_FORM_MESSAGE =
        "a version with a new encoding was activated while the call was sent: retry it";

    private PreviousRelease()
    {
    }

    /**
     * Returns the schemas whose hashes it compares.
     *
     * @param schema   what this release activates.
     * @param unshaped the same for a version without shapes; null if there can be none.
     */
    public static PreviousSchemas schemasOf(final Schema schema, final Schema unshaped)
    {
        final byte[] activated = schema.without(Schema.STRICT_NULLS::equals).toBytes();
        return unshaped == null ? PreviousSchemas.of(activated) :
            new PreviousSchemas(activated, unshaped.inFormat1().toBytes(), unshaped.withoutShapes().toBytes());
    }
}

// SPDX-License-Identifier: Apache-2.0
/**
 * Encodes the types of a service as JSON, with Jackson. Equal values give equal bytes on every member, and input never
 * selects a class by its name.
 *
 * <pre>
 *   TypeScan --&gt; Schema         checks the types at startup, and describes them
 *   Mappers  --&gt; SchemaFilter   writes only the fields of the active version
 *            --&gt; SealedTypes, MessageCollections, Scalars
 * </pre>
 *
 * May import: {@code io.synod.services.types}, Jackson, and {@code io.synod}.
 */
@Internal
package io.synod.services.json;

import io.synod.annotation.Internal;

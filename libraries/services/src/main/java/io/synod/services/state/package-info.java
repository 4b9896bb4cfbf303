// SPDX-License-Identifier: Apache-2.0
/**
 * Stores the fields of a service, verifies that they come back equal, and migrates them to new classes.
 *
 * <pre>
 *   StateTypes --&gt; Layout                      the application's classes, and what one version writes of them
 *   StateCodec --&gt; GraphWriter, GraphReader    the encoding; Container and Values cover the JDK's classes
 *              --&gt; Comparison, HeapReserve     verification of snapshots
 *   Constants, Isolation --&gt; ClassReferences   what the code can reach besides its own objects
 *   MigrationPlan                              a Layout that writes old objects under new names
 * </pre>
 *
 * May import: {@code io.synod.services.json}, Jackson, Agrona, and {@code io.synod}.
 */
@Internal
package io.synod.services.state;

import io.synod.annotation.Internal;

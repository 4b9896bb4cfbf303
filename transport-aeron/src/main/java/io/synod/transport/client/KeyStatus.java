// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * What a member reports about its key file.
 *
 * @param fingerprint        identifies the contents of the key file in use, and reveals no secret.
 * @param unknownSecretPeers a bit set of the unresponsive peers whose hosts send datagrams with a secret that this
 *                           member does not have. Such datagrams cannot be authenticated, so this is only a hint.
 */
@Internal
public record KeyStatus(long fingerprint, long unknownSecretPeers)
{
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;

/** Is called for each step of a long walk, and may end the walk by throwing. */
public interface Progress
{
    void onStep() throws IOException;
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

/**
 * One broken house rule.
 *
 * @param path of the file, from the root of the repository
 * @param line the first is 1
 * @param rule what is not done here, and what was met
 */
record Finding(String path, int line, String rule, String instead)
{
    @Override
    public String toString()
    {
        return path + ":" + line + ": " + rule + "\n    instead: " + instead;
    }
}

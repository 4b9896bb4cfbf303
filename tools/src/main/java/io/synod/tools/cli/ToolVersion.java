// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import picocli.CommandLine.IVersionProvider;

import io.synod.member.Release;

/** What {@code --version} prints. */
public final class ToolVersion implements IVersionProvider
{
    @Override
    public String[] getVersion()
    {
        return new String[]{"synod " + Release.NAME + ", Java " + Runtime.version()};
    }
}

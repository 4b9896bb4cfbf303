// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.Locale;

/** The JVM flags that all systems of a comparison get. */
public enum JvmFlags
{
    /** Those of an application that sets none. */
    DEFAULT("default flags"),
    /** Those of the {@code synod} script. An older Synod gets the flags of its own release. */
    SYNOD("Synod's flags");

    public final String label;

    JvmFlags(final String label)
    {
        this.label = label;
    }

    /** The file that the {@code synod} script gives to every member; null if the script has not started this JVM. */
    public static String file()
    {
        return System.getProperty("synod.bench.flags");
    }

    public Build applyTo(final Build build)
    {
        final String synods = Build.isOlder(build.name()) ? build.flagsFile() : file();
        return new Build(build.name(), build.contender(), build.classPath(), this == SYNOD ? synods : null);
    }

    @Override
    public String toString()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}

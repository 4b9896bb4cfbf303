// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;

import org.openjdk.jmh.Main;

/**
 * Runs JMH, and passes the {@code Add-Opens} entry of this jar's manifest to the forked benchmark JVMs as an option.
 * They run from a class path, and so ignore the manifest.
 */
public final class BenchMain
{
    private BenchMain()
    {
    }

    public static void main(final String[] args) throws IOException, URISyntaxException
    {
        final File jar = new File(BenchMain.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        final List<String> all = new ArrayList<>(List.of("-jvmArgsPrepend"));
        try (JarFile file = new JarFile(jar))
        {
            all.add("--add-opens " + file.getManifest().getMainAttributes().getValue("Add-Opens") + "=ALL-UNNAMED");
        }
        all.addAll(List.of(args));
        Main.main(all.toArray(new String[0]));
    }
}

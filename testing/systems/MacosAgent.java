// SPDX-License-Identifier: Apache-2.0

/** Makes Synod take this system for macOS. The JDK and the native libraries still need its real name. */
public final class MacosAgent
{
    private MacosAgent()
    {
    }

    public static void premain(final String arguments) throws ClassNotFoundException
    {
        final String real = System.setProperty("os.name", "Mac OS X");
        Class.forName("io.synod.system.OperatingSystem");
        System.setProperty("os.name", real);
    }
}

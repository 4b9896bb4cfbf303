<?xml version="1.0" encoding="UTF-8"?>
<!-- Ant targets for the modules that can be run with java -jar without being shaded. -->
<project name="launchers">
    <!-- Copies a module's jar and all that it needs at run time to target/lib. Deleting the old files first keeps them
         intact for a process that has them open. -->
    <target name="libraries">
        <delete dir="${project.build.directory}/lib"/>
        <copy todir="${project.build.directory}/lib" flatten="true">
            <file file="${project.build.directory}/${project.artifactId}-${project.version}.jar"/>
            <restrict>
                <path refid="maven.runtime.classpath"/>
                <type type="file"/>
            </restrict>
        </copy>
    </target>

    <!-- Makes launcher.jar, which has only a manifest: it starts launcher.main with those jars in launcher.lib that
         launcher.needs has too. -->
    <target name="launcher">
        <manifestclasspath property="launcher.classPath" jarfile="${launcher.jar}">
            <classpath>
                <sort>
                    <fileset dir="${launcher.lib}" includes="*.jar">
                        <present targetdir="${launcher.needs}"/>
                    </fileset>
                </sort>
            </classpath>
        </manifestclasspath>
        <delete file="${launcher.jar}"/>
        <jar destfile="${launcher.jar}" modificationtime="${project.build.outputTimestamp}">
            <manifest>
                <attribute name="Created-By" value="Synod"/>
                <attribute name="Main-Class" value="${launcher.main}"/>
                <attribute name="Class-Path" value="${launcher.classPath}"/>
                <attribute name="Add-Opens" value="${synod.addOpens}"/>
                <attribute name="Enable-Native-Access" value="ALL-UNNAMED"/>
                <attribute name="Implementation-Version" value="${project.version}"/>
            </manifest>
        </jar>
    </target>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.synod</groupId>
        <artifactId>synod</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>synod-packages</artifactId>
    <packaging>pom</packaging>
    <name>Synod: dist/packages</name>
    <description>An archive for every system, and a package for Debian and Ubuntu</description>

    <properties>
        <!-- This pom excludes the gateways' libraries, so a release includes the SBOMs of the modules instead. -->
        <cyclonedx.skip>true</cyclonedx.skip>
        <isRelease>false</isRelease>
        <skipTests>false</skipTests>
        <synod.long>false</synod.long>
        <tree>${project.build.directory}/synod-${project.version}</tree>
        <scripts>synod,kubernetes/rolling-update</scripts>
    </properties>

    <dependencies>
        <!-- Is built before, with what it needs. -->
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-gateway-etcd</artifactId>
            <version>${project.version}</version>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-gateway-zookeeper</artifactId>
            <version>${project.version}</version>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-gateway-kafka</artifactId>
            <version>${project.version}</version>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <!-- With its libraries, whose licences this module lists. The gateways list their own. -->
            <groupId>io.synod</groupId>
            <artifactId>synod-testing-commands</artifactId>
            <version>${project.version}</version>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>license-maven-plugin</artifactId>
                <version>2.7.1</version>
                <executions>
                    <execution>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>add-third-party</goal>
                        </goals>
                        <configuration>
                            <acceptPomPackaging>true</acceptPomPackaging>
                            <outputDirectory>${project.build.directory}</outputDirectory>
                            <excludedGroups>io\.synod</excludedGroups>
                            <excludedScopes>test</excludedScopes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>tree-and-archive</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target xmlns:if="ant:if">
                                <delete dir="${tree}"/>
                                <!-- Ant would keep it, because it is newer than the files. -->
                                <delete file="${tree}.tar.gz"/>
                                <copy todir="${tree}">
                                    <fileset dir="../.." includes="LICENSE,*.md,docs/**"/>
                                    <fileset dir="../launcher"/>
                                    <fileset dir="src" includes="synod.*,synod-backup.*"/>
                                </copy>
                                <concat destfile="${tree}/THIRD-PARTY.txt" fixlastline="true" eol="lf">
                                    <header filtering="false">Third-party libraries, and their licences:&#10;</header>
                                    <fileset dir="../../gateways" includes="*/target/THIRD-PARTY.txt"/>
                                    <fileset file="${project.build.directory}/THIRD-PARTY.txt"/>
                                    <filterchain>
                                        <linecontainsregexp regexp="^ +\("/>
                                        <sortfilter/>
                                        <tokenfilter>
                                            <uniqfilter/>
                                        </tokenfilter>
                                    </filterchain>
                                </concat>
                                <!-- Each library once, and a launcher for each of these modules. -->
                                <copy todir="${tree}/lib">
                                    <fileset file="../../config/jvm.flags"/>
                                    <fileset dir="../../tools/target/lib"/>
                                    <fileset dir="../../testing/commands/target/lib"/>
                                    <fileset dir="../../gateways/etcd/target/lib"/>
                                    <fileset dir="../../gateways/zookeeper/target/lib"/>
                                    <fileset dir="../../gateways/kafka/target/lib"/>
                                </copy>
                                <property name="launcher.lib" location="${tree}/lib"/>
                                <ant antfile="../../config/launchers.xml" target="launcher">
                                    <property name="launcher.jar" location="${tree}/lib/synod.jar"/>
                                    <property name="launcher.main" value="io.synod.tools.SynodCommand"/>
                                    <property name="launcher.needs" location="../../tools/target/lib"/>
                                </ant>
                                <ant antfile="../../config/launchers.xml" target="launcher">
                                    <property name="launcher.jar" location="${tree}/lib/synod-etcd.jar"/>
                                    <property name="launcher.main" value="io.synod.etcd.command.EtcdCommand"/>
                                    <property name="launcher.needs" location="../../gateways/etcd/target/lib"/>
                                </ant>
                                <ant antfile="../../config/launchers.xml" target="launcher">
                                    <property name="launcher.jar" location="${tree}/lib/synod-zookeeper.jar"/>
                                    <property name="launcher.main" value="io.synod.zookeeper.command.ZooKeeperCommand"/>
                                    <property name="launcher.needs" location="../../gateways/zookeeper/target/lib"/>
                                </ant>
                                <ant antfile="../../config/launchers.xml" target="launcher">
                                    <property name="launcher.jar" location="${tree}/lib/synod-kafka.jar"/>
                                    <property name="launcher.main" value="io.synod.tools.SynodCommand"/>
                                    <property name="launcher.needs" location="../../gateways/kafka/target/lib"/>
                                </ant>
                                <ant antfile="../../config/launchers.xml" target="launcher">
                                    <property name="launcher.jar" location="${tree}/lib/synod-testing.jar"/>
                                    <property name="launcher.main" value="io.synod.tools.SynodCommand"/>
                                    <property name="launcher.needs" location="../../testing/commands/target/lib"/>
                                </ant>
                                <copy file="../../testing/commands/target/bom.json"
                                      tofile="${tree}/sbom/synod-testing-commands.json" if:true="${isRelease}"/>
                                <copy todir="${tree}/sbom" if:true="${isRelease}">
                                    <fileset dir="../../gateways" includes="*/target/bom.json" excludes="connections/"/>
                                    <globmapper from="*/target/bom.json" to="synod-gateway-*.json" handledirsep="true"/>
                                </copy>
                                <copy todir="${tree}/monitoring">
                                    <fileset dir="../monitoring"/>
                                </copy>
                                <copy todir="${tree}/kubernetes">
                                    <fileset dir="../kubernetes"/>
                                </copy>
                                <java classname="io.synod.tools.BashCompletion" fork="true"
                                      classpath="${tree}/lib/synod.jar:${tree}/lib/synod-testing.jar"
                                      failonerror="true">
                                    <arg file="${tree}/synod.bash-completion"/>
                                </java>
                                <!-- Same sources, same bytes. -->
                                <touch datetime="${project.build.outputTimestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX">
                                    <fileset dir="${tree}"/>
                                    <dirset dir="${tree}"/>
                                </touch>
                                <tar destfile="${tree}.tar.gz" compression="gzip" longfile="posix">
                                    <tarfileset dir="${tree}" prefix="synod-${project.version}" filemode="755" includes="${scripts}"/>
                                    <tarfileset dir="${tree}" prefix="synod-${project.version}" excludes="${scripts}"/>
                                </tar>
                                <attachartifact file="${tree}.tar.gz" type="tar.gz" if:true="${isRelease}"/>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <id>both-work-elsewhere</id>
                        <phase>verify</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${skipTests}</skip>
                            <target xmlns:unless="ant:unless">
                                <exec executable="bash" failonerror="true" unless:true="${synod.quick}">
                                    <arg file="src/check"/>
                                    <arg file="${tree}.tar.gz"/>
                                    <arg file="${project.build.directory}/synod.deb"/>
                                    <arg value="${synod.long}"/>
                                </exec>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.vafer</groupId>
                <artifactId>jdeb</artifactId>
                <version>1.15</version>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>jdeb</goal>
                        </goals>
                        <configuration>
                            <deb>${project.build.directory}/synod.deb</deb>
                            <controlDir>${project.basedir}/src/deb</controlDir>
                            <skipPOMs>false</skipPOMs>
                            <dataSet>
                                <data>
                                    <type>directory</type>
                                    <src>${tree}</src>
                                    <excludes>${scripts},synod.*,synod-backup.*,THIRD-PARTY.txt</excludes>
                                    <mapper>
                                        <type>perm</type>
                                        <prefix>/usr/share/synod</prefix>
                                    </mapper>
                                </data>
                                <data>
                                    <type>directory</type>
                                    <src>${tree}</src>
                                    <includes>${scripts}</includes>
                                    <mapper>
                                        <type>perm</type>
                                        <prefix>/usr/share/synod</prefix>
                                        <filemode>755</filemode>
                                    </mapper>
                                </data>
                                <data>
                                    <type>link</type>
                                    <linkName>/usr/bin/synod</linkName>
                                    <linkTarget>../share/synod/synod</linkTarget>
                                    <symlink>true</symlink>
                                </data>
                                <data>
                                    <type>file</type>
                                    <src>${tree}/synod.properties</src>
                                    <dst>/etc/synod/synod.properties</dst>
                                    <conffile>true</conffile>
                                </data>
                                <data>
                                    <type>file</type>
                                    <src>${tree}/synod.service</src>
                                    <dst>/usr/lib/systemd/system/synod.service</dst>
                                </data>
                                <data>
                                    <type>file</type>
                                    <src>${tree}/synod-backup.service</src>
                                    <dst>/usr/lib/systemd/system/synod-backup.service</dst>
                                </data>
                                <data>
                                    <type>file</type>
                                    <src>${tree}/synod-backup.timer</src>
                                    <dst>/usr/lib/systemd/system/synod-backup.timer</dst>
                                </data>
                                <data>
                                    <type>file</type>
                                    <src>${tree}/synod.1</src>
                                    <dst>/usr/share/man/man1/synod.1</dst>
                                </data>
                                <data>
                                    <type>file</type>
                                    <src>${tree}/synod.bash-completion</src>
                                    <dst>/usr/share/bash-completion/completions/synod</dst>
                                </data>
                                <data>
                                    <type>file</type>
                                    <src>${tree}/THIRD-PARTY.txt</src>
                                    <dst>/usr/share/doc/synod/THIRD-PARTY.txt</dst>
                                </data>
                                <data>
                                    <type>file</type>
                                    <src>${tree}/LICENSE</src>
                                    <dst>/usr/share/doc/synod/copyright</dst>
                                </data>
                            </dataSet>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>release</id>
            <properties>
                <isRelease>true</isRelease>
            </properties>
        </profile>
    </profiles>
</project>

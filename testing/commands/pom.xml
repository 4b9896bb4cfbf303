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
    <artifactId>synod-testing-commands</artifactId>
    <name>Synod: testing/commands</name>
    <description>The commands that test Synod itself: synod demo and synod simulate</description>

    <properties>
        <maven.deploy.skip>true</maven.deploy.skip>
        <synod.moduleName>io.synod.commands</synod.moduleName>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <!-- The packages include this module, and its SBOM. -->
        <cyclonedx.skipNotDeployed>false</cyclonedx.skipNotDeployed>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-tools</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-simulator</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-simulator</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-paxos-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- For the synod script: a jar that adds the libraries in target/lib to the class path. -->
                        <id>launcher</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <ant antfile="../../config/launchers.xml" inheritRefs="true">
                                    <target name="libraries"/>
                                    <target name="launcher"/>
                                    <property name="launcher.jar" value="${project.build.directory}/synod-testing.jar"/>
                                    <property name="launcher.main" value="io.synod.tools.SynodCommand"/>
                                    <property name="launcher.lib" value="${project.build.directory}/lib"/>
                                    <property name="launcher.needs" value="${project.build.directory}/lib"/>
                                </ant>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.synod</groupId>
        <artifactId>synod</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>synod-node</artifactId>
    <name>Synod: node</name>
    <description>Synod in your program: embedded members and remote clients of a totally ordered, replicated log</description>

    <properties>
        <synod.defaultInlining>false</synod.defaultInlining>
        <synod.moduleName>io.synod.node</synod.moduleName>
        <synod.nothingAlone>false</synod.nothingAlone>
        <synod.keysOfTests>${synod.testKeys}</synod.keysOfTests>
        <!-- With a record that Javadoc hides: that of JDK 17 fails on types inside of one that it was not given. -->
        <synod.publicSources>io/synod/node/*.java,io/synod/diagnosis/ClusterSample.java,io/synod/diagnosis/MemberAnswer.java</synod.publicSources>
        <synod.links>${synod.linkApi},${synod.linkCore},${synod.linkJournal},${synod.linkTransport}</synod.links>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-api</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-paxos-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-log-store</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-transport-aeron</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-paxos-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.synod</groupId>
            <artifactId>synod-testkit</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.reactivestreams</groupId>
            <artifactId>reactive-streams-tck-flow</artifactId>
            <version>${reactiveStreams.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <!-- Only for the annotations and assertions of the TCK, which JUnit runs. -->
            <groupId>org.testng</groupId>
            <artifactId>testng</artifactId>
            <version>${testng.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- The test doubles are shipped in the simulator, on which these tests cannot depend. -->
                        <id>add-doubles</id>
                        <goals>
                            <goal>add-test-source</goal>
                        </goals>
                        <configuration>
                            <sources>
                                <source>../log-store/src/doubles/java</source>
                            </sources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <!-- Surefire adds this engine when it sees TestNG, which is here only for the TCK's assertions. -->
                    <excludeJUnit5Engines>
                        <engine>testng</engine>
                    </excludeJUnit5Engines>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- Members tell which release they are. Without git, or outside a checkout, that is the version alone. -->
                        <id>name-release</id>
                        <phase>process-resources</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <exec executable="git" dir="${project.basedir}" outputproperty="commit"
                                      errorproperty="problem" resultproperty="outcome" failifexecutionfails="false">
                                    <arg line="rev-parse --short=8 HEAD"/>
                                </exec>
                                <condition property="release" value="${project.version}+${commit}"
                                           else="${project.version}">
                                    <equals arg1="${outcome}" arg2="0"/>
                                </condition>
                                <echo file="${project.build.directory}/release/release" message="${release}"/>
                                <copy todir="${project.build.outputDirectory}/io/synod/member" overwrite="true">
                                    <fileset dir="${project.build.directory}/release">
                                        <different targetdir="${project.build.outputDirectory}/io/synod/member"
                                                   ignoreFileTimes="true"/>
                                    </fileset>
                                </copy>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- The second compiler reorders more: code without locks must meet it in one half of .ci/run. -->
            <id>both-compilers</id>
            <activation>
                <jdk>[25,)</jdk>
            </activation>
            <properties>
                <synod.testCompiler/>
            </properties>
        </profile>
    </profiles>
</project>

@echo off
rem The synod command on Windows. In a checkout it builds what is missing; after changing the sources, build again with
rem "mvnw package -DskipTests". SYNOD_JAVA_OPTS adds JVM options, and SYNOD_CLASSPATH adds jars, separated by semicolons.
setlocal DisableDelayedExpansion
set "root=%~dp0"
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"

if "%~1"=="bench" (
    echo synod: bench needs Linux 1>&2
    exit /b 2
)
set "main=io.synod.tools.SynodCommand"
if "%~1"=="etcd" set "main=io.synod.etcd.command.EtcdCommand"
if "%~1"=="zookeeper" set "main=io.synod.zookeeper.command.ZooKeeperCommand"

set "flags=%root%lib\jvm.flags"
set "jars=%root%lib\synod-etcd.jar;%root%lib\synod-zookeeper.jar;%root%lib\synod-kafka.jar"
set "tools=%root%lib\synod.jar"
if not exist "%root%pom.xml" goto run

set "flags=%root%config\jvm.flags"
set "etcd=%root%gateways\etcd\target\synod-etcd.jar"
set "zookeeper=%root%gateways\zookeeper\target\synod-zookeeper.jar"
set "kafka=%root%gateways\kafka\target\synod-kafka.jar"
set "jars=%etcd%;%zookeeper%;%kafka%"
set "tools=%root%tools\target\synod.jar"
if exist "%tools%" if exist "%etcd%" if exist "%zookeeper%" if exist "%kafka%" goto run
echo synod: building once, which downloads dependencies and takes a few minutes 1>&2
call "%root%mvnw.cmd" -B -q -Dmaven.test.skip -Dsynod.failOnWarning=false verify -am ^
    -pl gateways/etcd,gateways/zookeeper,gateways/kafka 1>&2 <nul
if errorlevel 1 exit /b 1

:run
rem Only a server can have gateways.
set "classes=%tools%"
for %%c in (node etcd zookeeper) do if "%~1"=="%%c" set "classes=%jars%;%tools%"
if defined SYNOD_CLASSPATH set "classes=%classes%;%SYNOD_CLASSPATH%"
set "options=--add-opens java.base/jdk.internal.misc=ALL-UNNAMED --enable-native-access=ALL-UNNAMED"
rem The output of these is often parsed, and the JVM would log its warnings there.
for %%c in (append tail status doctor journal) do if "%~1"=="%%c" set "options=%options% -Xlog:disable"
"%java%" "-XX:Flags=%flags%" %options% %SYNOD_JAVA_OPTS% -cp "%classes%" %main% %*
exit /b %errorlevel%

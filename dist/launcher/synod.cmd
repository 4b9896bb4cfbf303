@echo off
rem The synod command of an installation on Windows. SYNOD_JAVA_OPTS adds JVM options, and SYNOD_CLASSPATH adds jars,
rem separated by semicolons. The script of a checkout sets the paths of the flags and the jars itself.
setlocal DisableDelayedExpansion
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"

if "%~1"=="bench" (
    echo synod: bench needs Linux 1>&2
    exit /b 2
)
set "main=io.synod.tools.SynodCommand"
if "%~1"=="etcd" set "main=io.synod.etcd.command.EtcdCommand"
if "%~1"=="zookeeper" set "main=io.synod.zookeeper.command.ZooKeeperCommand"

if defined synod_checkout goto run
set "flags=%~dp0lib\jvm.flags"
set "tools=%~dp0lib\synod.jar"
set "testing=%~dp0lib\synod-testing.jar"
set "etcd=%~dp0lib\synod-etcd.jar"
set "zookeeper=%~dp0lib\synod-zookeeper.jar"
set "kafka=%~dp0lib\synod-kafka.jar"

:run
rem Only a server can have gateways, and no server has the simulator.
set "classes=%tools%"
for %%c in (node etcd zookeeper) do if "%~1"=="%%c" set "classes=%etcd%;%zookeeper%;%kafka%;%tools%"
for %%c in (demo simulate help) do if "%~1"=="%%c" set "classes=%tools%;%testing%"
if defined SYNOD_CLASSPATH set "classes=%classes%;%SYNOD_CLASSPATH%"
set "options=--add-opens java.base/jdk.internal.misc=ALL-UNNAMED --enable-native-access=ALL-UNNAMED"
rem The output of these is often parsed, and the JVM would log its warnings there.
for %%c in (append tail status doctor journal) do if "%~1"=="%%c" set "options=%options% -Xlog:disable"
"%java%" "-XX:Flags=%flags%" %options% %SYNOD_JAVA_OPTS% -cp "%classes%" %main% %*
exit /b %errorlevel%

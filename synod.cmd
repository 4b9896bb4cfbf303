@echo off
rem The synod command in a checkout on Windows. It builds what is missing, and calls the launcher that the packages
rem install. After changing the sources, build again with "mvnw package -DskipTests".
setlocal DisableDelayedExpansion
set "synod_checkout=%~dp0"
set "flags=%synod_checkout%config\jvm.flags"
set "tools=%synod_checkout%tools\target\synod.jar"
set "testing=%synod_checkout%testing\commands\target\synod-testing.jar"
set "etcd=%synod_checkout%gateways\etcd\target\synod-etcd.jar"
set "zookeeper=%synod_checkout%gateways\zookeeper\target\synod-zookeeper.jar"
set "kafka=%synod_checkout%gateways\kafka\target\synod-kafka.jar"
if "%~1"=="bench" goto run
if exist "%tools%" if exist "%testing%" if exist "%etcd%" if exist "%zookeeper%" if exist "%kafka%" goto run
echo synod: building once, which downloads dependencies and takes a few minutes 1>&2
call "%synod_checkout%mvnw.cmd" -B -q -Dmaven.test.skip -Dsynod.failOnWarning=false verify -am ^
    -pl testing/commands,gateways/etcd,gateways/zookeeper,gateways/kafka 1>&2 <nul
if errorlevel 1 exit /b 1

:run
rem "call" expands its line a second time. With two percent signs, the arguments are expanded only then.
call "%%synod_checkout%%dist\launcher\synod.cmd" %%*
exit /b %errorlevel%

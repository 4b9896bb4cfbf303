@echo off
rem Runs Maven on Windows, from whatever directory: the installed one, or one from the repository in MVNW_REPOURL.
setlocal DisableDelayedExpansion
cd /d "%~dp0"
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"
set "version=3.9.16"
set "sha512=ed41650d42485cfc243fad22158caf9cbb5dc408ce7a09ddb94dd42a019de929ca43065bfa450612cf12bf78b5cafa3884b96c090de326ff590448c933454af3"
set "wrapper=%USERPROFILE%\.m2\wrapper\synod"

set "maven="
for %%m in (mvn.cmd) do set "maven=%%~$PATH:m"
if defined maven goto run
set "maven=%wrapper%\apache-maven-%version%\bin\mvn.cmd"
if exist "%maven%" goto run
if not defined MVNW_REPOURL (
    echo mvnw: no mvn in PATH: install Maven, or set MVNW_REPOURL to a Maven repository to take it from 1>&2
    exit /b 1
)
"%java%" .mvn\FetchMaven.java %version% %sha512% "%wrapper%"
if errorlevel 1 exit /b 1

:run
call "%maven%" %*
exit /b %errorlevel%

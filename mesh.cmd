@echo off
rem The mesh command of the package for Windows: finds a Java 25, and runs meshctl.
setlocal DisableDelayedExpansion
rem PowerShell passes a link to a new cmd.exe without quotes, which would run whatever follows an ampersand in it.
rem A cmd.exe that was started for this file and a link therefore ends with it. mesh.ps1 avoids cmd.exe altogether.
set "leave=exit /b"
setlocal EnableDelayedExpansion
set "line=x!cmdcmdline!"
if not "!line:mesh.cmd=!"=="!line!" if not "!line:mesh:=!"=="!line!" set "leave=exit"
endlocal & set "leave=%leave%"

set "root=%~dp0"
set "ctl="
rem The search also finds the library meshctl-core in app\lib, so only a jar in app itself counts.
for /r "%root%app" %%f in (meshctl-*.jar) do if exist "%root%app\%%~nxf" set "ctl=%%~ff"
for /r "%root%app" %%f in (mesh-node-*.jar) do set "MESH_NODE_JAR=%%~ff"
if not defined ctl goto no_package

rem The login service starts here, with the Java of its installation and its jar. An update may have removed that Java.
if "%~1"=="supervise" set "JAVA_HOME=%~2"
set "MESH_JAVA="
for %%d in ("%root%java" "%JAVA_HOME%") do (set "candidate=%%~d" & call :try_java)
for %%f in (java.exe) do (set "candidate=%%~dp$PATH:f.." & call :try_java)
for %%v in ("Eclipse Adoptium" Java Microsoft Zulu "Amazon Corretto") do (
  for /d %%d in ("%ProgramFiles%\%%~v\*") do (set "candidate=%%~d" & call :try_java)
)
if not defined MESH_JAVA goto no_java
if "%~1"=="supervise" goto supervise

set "SOVEREIGN_MESH_LAUNCHER=%~f0"
set flags="@%root%docker\access-options" "@%root%docker\cache-options" -XX:TieredStopAtLevel=1
rem Two collectors exclude each other, and these variables may name one.
if not defined JDK_JAVA_OPTIONS if not defined JAVA_TOOL_OPTIONS set flags=%flags% -XX:+UseSerialGC
if "%~1"=="prepare" goto prepare
if "%~1"=="up" set flags=%flags% -Xmx32m
set flags=%flags% "-XX:AOTCache=%root%app\meshctl.aot" -Xlog:disable
if "%~1"=="help" goto help
"%MESH_JAVA%" %flags% -jar "%ctl%" %*
%leave% %errorlevel%

:supervise
start "" "%MESH_JAVA:~0,-4%w.exe" -Xmx16m -Xint -XX:+UseSerialGC -jar "%~3"
exit /b 0

:help
"%MESH_JAVA%" %flags% -jar "%ctl%" %2 %3 --help
%leave% %errorlevel%

:prepare
echo preparing quick starts: a short run of the node with a peer 1>&2
"%MESH_JAVA%" %flags% "-XX:AOTCacheOutput=%root%app\meshctl.aot" -jar "%ctl%" train "%MESH_NODE_JAR%" >nul
%leave% %errorlevel%

:try_java
if defined MESH_JAVA exit /b
if not defined candidate exit /b
rem A relative path would run a program from whatever folder the user is in, such as a download.
if not "%candidate:~1,1%"==":" exit /b
if not exist "%candidate%\bin\java.exe" exit /b
if not exist "%candidate%\release" exit /b
for /f "usebackq tokens=1,2 delims==" %%a in ("%candidate%\release") do (
  if "%%a"=="JAVA_VERSION" for /f "delims=." %%m in ("%%~b") do if "%%m"=="25" set "MESH_JAVA=%candidate%\bin\java.exe"
)
exit /b

:no_package
echo error: mesh.cmd needs the folder app beside it; unpack the whole ZIP for Windows, and run it there 1>&2
%leave% 78

:no_java
if "%~1"=="supervise" echo error: no Java 25 found, so the node was not started. Install one, and run mesh service install. >>"%~dp3node.log"
echo error: no Java 25 found in JAVA_HOME, on the PATH or in Program Files. 1>&2
echo Install one with "winget install EclipseAdoptium.Temurin.25.JRE" or from https://adoptium.net, and run this again. 1>&2
%leave% 69

@echo off
rem The command `doudou` of an installed release. It needs a JDK 25 or newer: in JAVA_HOME, on the Path, or in a usual place.
setlocal
set "jdk="
if defined JAVA_HOME call :try "%JAVA_HOME%"
for %%j in (javac.exe) do if not "%%~$PATH:j" == "" call :try "%%~dp$PATH:j.."
for /d %%d in ("%USERPROFILE%\.jdks\*") do call :try "%%~d"
for %%v in (Java "Eclipse Adoptium" Microsoft "Amazon Corretto" Zulu BellSoft) do for /d %%d in ("%ProgramFiles%\%%~v\*") do call :try "%%~d"
if not defined jdk (
    echo JDK 25 or newer is needed and was not found in JAVA_HOME, on the Path, in .jdks or in Program Files; install one, for example with: winget install EclipseAdoptium.Temurin.25.JDK 1>&2
    exit /b 3
)
set "JAVA_HOME=%jdk%"
set "java=%jdk%\bin\java"
rem Silences warnings of newer JDKs about Maven's own libraries.
set "MAVEN_OPTS=--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow %MAVEN_OPTS%"
"%java%" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError --sun-misc-unsafe-memory-access=allow -Xlog:all=off:stdout -Xlog:all=warning:stderr "-Ddoudou.command=%~f0" "-Ddoudou.image=%~dp0..\lib\doudou-image.jar" -jar "%~dp0..\lib\doudou.jar" %*
exit /b %errorlevel%

rem Takes the folder if it is the first with a JDK that is new enough.
:try
if defined jdk exit /b
if not exist "%~f1\bin\javac.exe" exit /b
if not exist "%~f1\release" exit /b
set "version="
for /f "usebackq tokens=1,2 delims==" %%a in ("%~f1\release") do if "%%a" == "JAVA_VERSION" set "version=%%~b"
for /f "delims=.-" %%n in ("%version%") do if %%n geq 25 set "jdk=%~f1"
exit /b

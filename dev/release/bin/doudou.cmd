@echo off
rem The command `doudou` of an installed release. JAVA_HOME is a JDK 25 or newer, or its java is on the PATH.
setlocal
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java"
rem Silences warnings of newer JDKs about Maven's own libraries.
set "MAVEN_OPTS=--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow %MAVEN_OPTS%"
"%java%" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError --sun-misc-unsafe-memory-access=allow -Xlog:all=off:stdout -Xlog:all=warning:stderr "-Ddoudou.command=%~f0" "-Ddoudou.image=%~dp0..\lib\doudou-image.jar" -jar "%~dp0..\lib\doudou.jar" %*

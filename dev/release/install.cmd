@echo off
rem Installs the libraries, and puts the command `doudou` of this folder on the Path of the user; again after an upgrade.
setlocal
call "%~dp0bin\doudou.cmd" version
if %errorlevel% neq 0 exit /b 1
call "%~dp0bin\doudou.cmd" install-libraries
if %errorlevel% neq 0 (
    echo install: the libraries were not installed, so the Path was not changed 1>&2
    exit /b 1
)
rem Not setx, which cuts a value at 1,024 characters.
"%SystemRoot%\System32\WindowsPowerShell\v1.0\powershell.exe" -NoProfile -ExecutionPolicy Bypass -File "%~dp0lib\add-to-path.ps1" "%~dp0bin"
if %errorlevel% neq 0 (
    echo install: the Path was not changed. Add "%~dp0bin" to it in "Edit environment variables for your account". 1>&2
    exit /b 1
)

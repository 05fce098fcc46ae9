# Puts a folder on the Path of the user, in place of the folders of other releases. install.cmd runs it.
param([Parameter(Mandatory = $true)][string] $Folder)
$ErrorActionPreference = 'Stop'

# Whether an entry is the folder bin of a release: by its name, because it may be deleted, or by its files, because it may be renamed.
function Test-Release([string] $Entry) {
    $place = [Environment]::ExpandEnvironmentVariables($Entry).Trim('"').TrimEnd('\')
    $place -match '\\doudou-\d[^\\]*\\bin$' -or
        ([IO.File]::Exists("$place\doudou.cmd") -and [IO.File]::Exists("$place\..\lib\doudou.jar"))
}

function Get-NewPath([string] $Path, [string] $Folder) {
    $others = @($Path -split ';' | Where-Object { $_ -and $_ -ne $Folder -and -not (Test-Release $_) })
    ($others + $Folder) -join ';'
}

# [Environment] would replace %VARIABLES% in the Path by their values, so the registry is used directly.
$key = [Microsoft.Win32.Registry]::CurrentUser.CreateSubKey('Environment')
$path = $key.GetValue('Path', '', [Microsoft.Win32.RegistryValueOptions]::DoNotExpandEnvironmentNames)
$key.SetValue('Path', (Get-NewPath $path $Folder), [Microsoft.Win32.RegistryValueKind]::ExpandString)
$key.Close()

# Deleting a variable that does not exist changes nothing, but tells Explorer to read the environment again.
[Environment]::SetEnvironmentVariable('DOUDOU_INSTALLING', [NullString]::Value, 'User')
"The command is $Folder\doudou.cmd. New terminals find it."

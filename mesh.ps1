# This is the mesh command for PowerShell, which prefers it to mesh.cmd. It starts Java itself, because cmd.exe would
# take the & or | in a stranger's link for the start of another command.

function Find-Java {
    [string[]] $folders = "$PSScriptRoot/java", $env:JAVA_HOME
    $folders += @(Get-Command java.exe -CommandType Application -ErrorAction Ignore | ForEach-Object { Split-Path (Split-Path $_.Path) })
    foreach ($vendor in 'Eclipse Adoptium', 'Java', 'Microsoft', 'Zulu', 'Amazon Corretto') {
        $folders += @(Get-ChildItem -LiteralPath "$env:ProgramFiles/$vendor" -ErrorAction Ignore | ForEach-Object FullName)
    }
    # A relative path would run a program from whatever folder the user is in, such as a download.
    foreach ($folder in $folders -match '^([a-z]:)?[\\/]') {
        if ([IO.File]::Exists("$folder/bin/java.exe") -and [IO.File]::Exists("$folder/release") -and
            [IO.File]::ReadAllText("$folder/release") -match '(?m)^JAVA_VERSION="25') {
            return [IO.Path]::GetFullPath("$folder/bin/java.exe")
        }
    }
}

function Find-Jar([string] $Pattern) {
    Get-ChildItem -LiteralPath "$PSScriptRoot/app" -Filter $Pattern -ErrorAction Ignore | Select-Object -Last 1 -ExpandProperty FullName
}

# PowerShell before 7.3 does not escape quotes, so a link could add options. Other words stay bare, so that Java expands *.jpg.
function Format-Argument([string] $Word) {
    if ($Word -and $Word -notmatch '[\s"]') { return $Word }
    '"' + ($Word -replace '(\\*)"', '$1$1\"' -replace '(\\+)\z', '$1$1') + '"'
}

[string] $ctl = Find-Jar 'meshctl-*.jar'
[string] $node = Find-Jar 'mesh-node-*.jar'
if (-not $ctl) {
    [Console]::Error.WriteLine('error: mesh.ps1 needs the folder app beside it. Unpack the whole ZIP for Windows, and run it there.')
    exit 78
}
[string] $java = Find-Java
if (-not $java) {
    [Console]::Error.WriteLine('error: no Java 25 found. Install one with "winget install EclipseAdoptium.Temurin.25.JRE", and run this again.')
    exit 69
}

# A script gets 7d and 5GB as numbers, which remember how they were typed.
[string[]] $words = @(foreach ($argument in $args) { foreach ($word in $argument) { $word.psobject.ToString() } })
[string] $verb = $words | Select-Object -First 1
[string[]] $flags = "@$PSScriptRoot/docker/access-options", "@$PSScriptRoot/docker/cache-options", '-XX:TieredStopAtLevel=1'
# Two collectors exclude each other, and these variables may name one.
if (-not $env:JDK_JAVA_OPTIONS -and -not $env:JAVA_TOOL_OPTIONS) { $flags += '-XX:+UseSerialGC' }
if ($verb -eq 'up') { $flags += '-Xmx32m' }
if ($verb -eq 'help') { $words = @($words | Select-Object -Skip 1) + '--help' }
if ($verb -eq 'prepare') {
    & "$PSScriptRoot/mesh.cmd" prepare
    exit $LASTEXITCODE
}
$flags += "-XX:AOTCache=$PSScriptRoot/app/meshctl.aot", '-Xlog:disable', '-jar', $ctl

[hashtable] $variables = @{
    MESH_JAVA                = $java
    MESH_NODE_JAR            = $node
    SOVEREIGN_MESH_LAUNCHER  = Join-Path $PSScriptRoot 'mesh.cmd'
    SOVEREIGN_MESH_ARGUMENTS = ($flags + $words | ForEach-Object { Format-Argument $_ }) -join ' '
}
[hashtable] $before = @{}
$PSNativeCommandArgumentPassing = 'Legacy'
try {
    foreach ($name in $variables.Keys) {
        $before[$name] = [Environment]::GetEnvironmentVariable($name)
        Set-Item "env:$name" $variables[$name]
    }
    if ($MyInvocation.ExpectingInput) {
        $input | & $java --% %SOVEREIGN_MESH_ARGUMENTS%
    } else {
        & $java --% %SOVEREIGN_MESH_ARGUMENTS%
    }
} finally {
    foreach ($name in $before.Keys) { Set-Item "env:$name" $before[$name] }
}
exit $LASTEXITCODE

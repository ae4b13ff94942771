# Tries written and generated patterns on several texts, in this PowerShell and in the console's. Returns an object
# for each pattern. Its Verdict is "agrees", "refused" (the console says that it is not supported) or "differs".
param(
    [Parameter(Mandatory)][string]$Program, # language_lines
    [string[]]$Patterns = @(),
    [int]$Generated = 0,
    [int]$Seed = 0
)

$random = [Random]::new($Seed)
$realistic = '', 'NODE12', 'C:\ClusterStorage\Volume1\web01.vhdx', '10.0.0.15/24', 'Name: SQL01 State=Online, "a, b"',
    '00000a1c.00001f08::2024/05/01-12:30:45.123 ERR  [RCM] move of the the VM failed (0x80070005)', 'CONTOSO\Jürgen',
    "hv-01.contoso.com`nHV-02`r`n", '  Łódź  4 GB '
$short = '', 'a', 'ab', 'aAb1', 'abab ba', "b`na`n", 'aa-b_c.]', 'äÄ ٣²', "a`t`u{A0}`u{85}`v{1}", "e`u{301}`u{200D}‿Ⅷ`u{903}",
    "k`u{212A}ßẞǅ`u{180E}", 'baab aba' # docs/training/console.md names the characters that differ, such as surrogate pairs

# In a rule, each «kind» is replaced by a rule of that kind. The first list of a kind ends the recursion.
$grammar = @{
    pattern = @('«piece»', '«piece»«piece»', '«piece»', ''), @('«piece»', '«piece»«pattern»', '«piece»«pattern»', '«pattern»|«pattern»')
    piece = @('«letter»', '«letter»«times»', '«atom»', '«atom»«times»', '«anchor»'), @(
        '«open»«pattern»)', '«open»«pattern»)«times»', '(«pattern»)«times»', '(«pattern»)«reference»', '(?<n>«pattern»)«reference»',
        '(?«options»)«piece»', '«letter»«times»', '«atom»', '«odd»')
    letter = , @('a', 'a', 'b', 'A', '.', '\w', '[ab]')
    atom = , @('«member»', '«member»', '[«member»«member»]', '[^«member»«member»]', '[«member»-«member»«member»]')
    member = , (-split ('a b z A Z 1 _ - ä Ä ß s i k σ ς µ 😀 ] ^ # : \- \. \] \d \D \w \W \s \S \n \t \v \b \0 \x41 \u00e4 \uFFFF ' +
            '\p{L} \p{Lu} \P{Ll} \P{L} \p{N} \p{P}') + ' ')
    anchor = , @('^', '$', '\A', '\Z', '\z', '\b', '\B')
    times = , @('*', '+', '?', '*?', '+?', '??', '{2}', '{0}', '{1,2}', '{2,}', '{0,2}?', '{1,}?')
    open = , @('(', '(', '(?:', '(?<n>', "(?'m'", '(?>', '(?=', '(?!', '(?<=', '(?<!', '(?«options»:')
    options = , @('i', '-i', 'm', 's', 'n', 'x', 'sm-i', 'x-n')
    reference = , @('', '\1', '\1«times»', '\2', '\k<n>', '«piece»\1')
    odd = , (-split ('( ) [ { } * + ? \ {,2} {2 {2,1} (?#c) (? (?) (?-) (?| (?P<n>a) (?1) (?R) (*F) (?(1)a|b) (?<1>a) [[:alpha:]] [a-z-[b]] [[] [] ' +
            '\C \E \G \H \K \N \Q \R \U \V \X \_ \c \cA \g1 \h \o \k \8 \01 \12 \x4 \x{41} \u41 \< \<n> \pL \p{Greek} \p{IsGreek} \p{lu} \p{Lc} \p{Lx}'))
}

function Expand-Rule([string]$Kind, [int]$Depth) {
    $rules = $grammar[$Kind][$Depth -le 0 -or $random.Next(4) -eq 0 ? 0 : -1]
    $isKind = $false
    $parts = foreach ($part in $rules[$random.Next($rules.Count)] -split '«(\w+)»') {
        $isKind ? (Expand-Rule $part ($Depth - 1)) : $part
        $isKind = -not $isKind
    }
    -join $parts
}

function Format-Text([string]$Text) { "'$($Text.Replace("'", "''"))'" -replace '\n', "' + `"``n`" + '" -replace '\r', "' + `"``r`" + '" }

# It prints a line for each text. A refusal ends it.
$probe = 'foreach ($s in $texts) { try { $found = $s -match $p; ' +
    '("=$found $(if ($found) { $Matches.Count }) $($s -replace $p, ''<$0|$1|$02|${n}>'') $(($s -split $p) -join ''/'') " + ' +
    '($s -creplace $p, ''<$0>'')).Replace("`n", ''N'').Replace("`r", ''R'') + ''='' } catch { ''invalid'' } }'
$probeHere = [scriptblock]::Create("param(`$p, `$texts) $probe")

$all = @($Patterns) + @(for ($i = 0; $i -lt $Generated; $i++) { Expand-Rule pattern (1 + $random.Next(5)) })
$textLists = $short, ($realistic + $short)
$literals = $textLists.ForEach({ $_.ForEach({ "($(Format-Text $_))" }) -join ', ' })
function Get-ListNumber([int]$Index) { $Index -lt $Patterns.Count ? 1 : 0 }
$lines = for ($i = 0; $i -lt $all.Count; $i++) { "`$p = $(Format-Text $all[$i]); `$texts = $($literals[(Get-ListNumber $i)]); $probe" }
$console = ($lines | & $Program) -join "`n" -split '(?m)^### .*\n' | Select-Object -Skip 1

$culture = [cultureinfo]::CurrentCulture
[cultureinfo]::CurrentCulture = 'en-US'
for ($i = 0; $i -lt $all.Count; $i++) {
    $actual = $console[$i].TrimEnd("`n").Split("`n")
    $isRefused = $actual[-1] -match '^error .* is not supported'
    $texts = @($textLists[(Get-ListNumber $i)] | Select-Object -First ($isRefused ? $actual.Count - 1 : 99))
    $expected = @(& $probeHere $all[$i] $texts)
    $at = 0
    while ($at -lt $texts.Count -and [string]::Equals($expected[$at], $actual[$at])) { $at++ }
    [pscustomobject]@{
        Pattern = $all[$i]
        Verdict = $at -lt $texts.Count ? 'differs' : $isRefused ? 'refused' : 'agrees'
        Detail = $at -lt $texts.Count ? "on '$($texts[$at])', PowerShell: $($expected[$at]) console: $($actual[$at])" : $actual[-1]
    }
}
[cultureinfo]::CurrentCulture = $culture

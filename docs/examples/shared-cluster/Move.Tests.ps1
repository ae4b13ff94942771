# Tests move_vm against a simulated cluster. wsfcsim and move_vm must be in PATH.
BeforeAll {
    $options = "`"$PSScriptRoot/cluster.scn`" --clock 100x --http 127.0.0.1:0"
    $server = Start-Process wsfcsim "serve $options --ready `"$TestDrive/ready`"" -PassThru
    while (-not (Test-Path $TestDrive/ready)) {
        if ($server.HasExited) { throw 'The server did not start.' }
        $null = $server.WaitForExit(20)
    }
    foreach ($line in Get-Content $TestDrive/ready) {
        $name, $value = $line -replace '^export ' -split '=', 2
        Set-Item env:$name $value.Trim("'")
    }

    function Invoke-Server($Path, $Line) {
        $request = @{ Uri = $env:WSFCSIM_URL + $Path; Headers = @{ Authorization = "Bearer $env:WSFCSIM_TOKEN" } }
        if ($Line) {
            $request += @{ Method = 'Post'; ContentType = 'application/json'; Body = @{ line = $Line } | ConvertTo-Json }
        }
        Invoke-RestMethod @request -NoProxy
    }
}

AfterAll {
    # Stop-Process would kill the server before it removes its socket.
    sh -c "kill $($server.Id)"
    $server.WaitForExit()
    Remove-Item env:WSFCSIM_SERVER, env:WSFCSIM_URL, env:WSFCSIM_TOKEN
}

Describe 'move_vm' {
    BeforeEach { $null = Invoke-Server /api/command reset }

    It 'moves the VM' {
        $null = move_vm SQL01 NODE2
        $LASTEXITCODE | Should -Be 0
        (Invoke-Server /api/command 'Get-ClusterGroup SQL01').values.OwnerNode | Should -Be NODE2
    }

    It 'fails and does not retry if the destination crashes' {
        $null = Invoke-Server /api/command 'fault host NODE2 crash when SQL01 enters copying memory after 1s'
        $null = move_vm SQL01 NODE2 2>&1
        $LASTEXITCODE | Should -Be 1
        $null = Invoke-Server /api/command 'await settled within 1h'
        (Invoke-Server /api/command 'Get-ClusterGroup SQL01').values.OwnerNode | Should -Be NODE1
        $calls = (Invoke-Server /api/journal).entries | Where-Object kind -EQ call
        $calls.arguments.dwControlCode | Should -Be CLUSCTL_RESOURCE_VM_START_MIGRATION
    }
}

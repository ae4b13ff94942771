// Runs a script with masterzen/winrm on the first host of `wsfcsim winrm`.
// Usage: winrm_client PASSWORD_FILE SCRIPT
package main

import (
	"log"
	"net/url"
	"os"
	"strconv"
	"strings"

	"github.com/masterzen/winrm"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	endpoints := must(os.ReadFile(os.Getenv("WSFCSIM_WINRM_ENDPOINTS")))
	certificate := must(os.ReadFile(os.Getenv("WSFCSIM_WINRM_CERTIFICATE")))
	password := must(os.ReadFile(os.Args[1]))
	address := must(url.Parse(strings.Fields(string(endpoints))[1]))
	endpoint := &winrm.Endpoint{Host: address.Hostname(), Port: must(strconv.Atoi(address.Port())), HTTPS: true, CACert: certificate}
	// A short operation timeout makes the client repeat its Receive while PowerShell starts.
	parameters := winrm.NewParameters("PT0.1S", "en-US", 153600)
	client := must(winrm.NewClientWithParameters(endpoint, os.Getenv("WSFCSIM_WINRM_USER"), string(password), parameters))
	// The streams arrive in any order, and a record of progress has no line end.
	var errors strings.Builder
	status := must(client.Run(winrm.Powershell(os.Args[2]), os.Stdout, &errors))
	must(os.Stderr.WriteString(errors.String()))
	os.Exit(status)
}

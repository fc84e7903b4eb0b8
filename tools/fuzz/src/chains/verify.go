// Reads a JSON list of chains, and prints for each why Go rejects it, or an empty string.
package main

import (
	"crypto/x509"
	"encoding/json"
	"log"
	"os"
	"time"
)

type chain struct {
	Trusted, Sent [][]byte
	Purpose       string
	NowMs         int64
}

var usages = map[string]x509.ExtKeyUsage{"client": x509.ExtKeyUsageClientAuth, "server": x509.ExtKeyUsageServerAuth}

// As in a handshake, every certificate that was sent must be well-formed.
func verify(c chain) error {
	options := x509.VerifyOptions{
		Roots:         x509.NewCertPool(),
		Intermediates: x509.NewCertPool(),
		CurrentTime:   time.UnixMilli(c.NowMs),
		KeyUsages:     []x509.ExtKeyUsage{usages[c.Purpose]},
	}
	for _, der := range c.Trusted {
		if anchor, err := x509.ParseCertificate(der); err == nil {
			options.Roots.AddCert(anchor)
		}
	}
	for _, der := range c.Sent[1:] {
		other, err := x509.ParseCertificate(der)
		if err != nil {
			return err
		}
		options.Intermediates.AddCert(other)
	}
	leaf, err := x509.ParseCertificate(c.Sent[0])
	if err == nil {
		_, err = leaf.Verify(options)
	}
	return err
}

func main() {
	var chains []chain
	if err := json.NewDecoder(os.Stdin).Decode(&chains); err != nil {
		log.Fatal(err)
	}
	reasons := make([]string, len(chains))
	for i, c := range chains {
		if err := verify(c); err != nil {
			reasons[i] = err.Error()
		}
	}
	if err := json.NewEncoder(os.Stdout).Encode(reasons); err != nil {
		log.Fatal(err)
	}
}

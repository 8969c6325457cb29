// Prints the certificate that a service shows to a new connection.
package main

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"log"
	"net"
	"time"
)

const handshakeLimit = 5 * time.Second

func certificate(arguments []string) {
	var shown string
	dialer := &net.Dialer{Timeout: handshakeLimit}
	_, err := tls.DialWithDialer(dialer, "tcp", arguments[0], &tls.Config{
		// The caller judges the certificate. A bad one is what it looks for.
		InsecureSkipVerify: true,
		VerifyPeerCertificate: func(raw [][]byte, _ [][]*x509.Certificate) error {
			shown = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: raw[0]}))
			return nil
		},
	})
	// A service that demands a certificate of the client ends the connection after it has shown its own.
	if shown == "" {
		log.Fatal(err)
	}
	printJSON(shown)
}

// Prints the certificate that a service presents to a new connection.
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
		// The caller checks the certificate, and needs to see invalid ones too.
		InsecureSkipVerify: true,
		VerifyPeerCertificate: func(raw [][]byte, _ [][]*x509.Certificate) error {
			shown = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: raw[0]}))
			return nil
		},
	})
	// A service that requires a client certificate closes the connection after presenting its own.
	if shown == "" {
		log.Fatal(err)
	}
	printJSON(shown)
}

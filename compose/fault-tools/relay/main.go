// The relay runs in the network of the engine, for clients that cannot reach the engine's 127.0.0.1. It serves HTTP/2
// on its standard input and output, which the Docker API carries. Each CONNECT request is one TCP connection. HTTP/2
// has flow control for each of them, so a broker that does not read delays no other connection.
//
//	relay ADDRESS …    connects only to these addresses, and exits when its input is closed
package main

import (
	"io"
	"net"
	"net/http"
	"os"
	"slices"

	"golang.org/x/net/http2"
)

func main() {
	inside, outside := net.Pipe()
	go io.Copy(os.Stdout, outside)
	go func() {
		io.Copy(outside, os.Stdin)
		outside.Close()
	}()
	serve(inside, os.Args[1:])
}

func serve(link net.Conn, addresses []string) {
	server := http2.Server{
		MaxConcurrentStreams:     100_000,
		MaxUploadBufferPerStream: 1 << 20,
		// Blocked connections must not use up the window that all connections share.
		MaxUploadBufferPerConnection: 1 << 30,
	}
	handler := func(response http.ResponseWriter, request *http.Request) {
		if slices.Contains(addresses, request.Host) {
			forward(response, request)
			return
		}
		response.WriteHeader(http.StatusForbidden)
	}
	server.ServeConn(link, &http2.ServeConnOpts{Handler: http.HandlerFunc(handler)})
}

func forward(response http.ResponseWriter, request *http.Request) {
	var dialer net.Dialer
	server, err := dialer.DialContext(request.Context(), "tcp", request.Host)
	if err != nil {
		response.WriteHeader(http.StatusBadGateway)
		return
	}
	go func() {
		// The context ends when the client is gone, or when this function returns.
		<-request.Context().Done()
		server.Close()
	}()
	go func() {
		io.Copy(server, request.Body)
		server.(*net.TCPConn).CloseWrite()
	}()
	io.Copy(unbuffered{response}, server)
}

type unbuffered struct{ http.ResponseWriter }

func (writer unbuffered) Write(data []byte) (int, error) {
	defer writer.ResponseWriter.(http.Flusher).Flush()
	return writer.ResponseWriter.Write(data)
}

// Replaces hostpathplugin in Kubernetes' DRA tests, which use that program only as a proxy: it listens on a socket of the node and on
// a port, and joins each connection from the node with one that the test's own driver has opened to the port.
package main

import (
	"flag"
	"io"
	"log"
	"net"
	"os"
	"strings"
)

func listen(endpoint string) net.Listener {
	network, address, found := strings.Cut(endpoint, "://")
	if !found {
		network, address = "unix", endpoint
	}
	if network == "unix" {
		_ = os.Remove(address)
	}
	listener, err := net.Listen(network, address)
	if err != nil {
		log.Fatal(err)
	}
	return listener
}

func accept(listener net.Listener) net.Conn {
	connection, err := listener.Accept()
	if err != nil {
		log.Fatal(err)
	}
	return connection
}

func forward(from, to net.Conn) {
	_, _ = io.Copy(to, from)
	_ = from.Close()
	_ = to.Close()
}

func main() {
	endpoint := flag.String("endpoint", "", "where the node connects")
	proxyEndpoint := flag.String("proxy-endpoint", "", "where the driver connects")
	flag.Int("v", 0, "ignored")
	flag.Parse()
	nodeListener, driverListener := listen(*endpoint), listen(*proxyEndpoint)
	for {
		node := accept(nodeListener)
		driver := accept(driverListener)
		go forward(node, driver)
		go forward(driver, node)
	}
}

module nakhoda.org/it/conformance/socket-proxy

go 1.22

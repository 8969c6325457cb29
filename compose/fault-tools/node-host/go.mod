module kafka-chaos/node-host

go 1.19

# On top of kraft.yaml: the data of a broker outlives its container, so that it can get another image.
x-node: &node
  restart: "no"
  # Otherwise each new image leaves an anonymous volume behind.
  tmpfs: [/var/lib/kafka/data]
services:
  kafka1: { <<: *node, volumes: ["kafka1:/tmp"] }
  kafka2: { <<: *node, volumes: ["kafka2:/tmp"] }
  kafka3: { <<: *node, volumes: ["kafka3:/tmp"] }
volumes:
  kafka1:
  kafka2:
  kafka3:

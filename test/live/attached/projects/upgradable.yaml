# On top of kraft.yaml: the data of a broker outlives its container, so that it can get another image.
services:
  kafka1: { volumes: ["kafka1:/tmp"] }
  kafka2: { volumes: ["kafka2:/tmp"] }
  kafka3: { volumes: ["kafka3:/tmp"] }
volumes:
  kafka1:
  kafka2:
  kafka3:

# Holds the namespaces of a pod on the local Kubernetes, which cannot pull the usual "pause" image.
ARG BASE
FROM ${BASE}
ENTRYPOINT ["tini", "--", "sleep", "infinity"]

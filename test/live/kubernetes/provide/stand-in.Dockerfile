# Stands in for the base images of compose/kubernetes/Dockerfile. job-image.ts puts the context together.
ARG BASE
FROM ${BASE}
USER 0:0
COPY . /
ENV PATH=/usr/local/go/bin:/usr/local/bin:${PATH} GOPROXY=off GOMODCACHE=/cache/go
ENV npm_config_offline=true npm_config_cache=/cache/npm npm_config_ignore_scripts=true

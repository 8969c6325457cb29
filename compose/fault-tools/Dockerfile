# Toxiproxy and the programs for nodes, compiled by the official Go image.
FROM golang AS build
ENV CGO_ENABLED=0 GOFLAGS=-trimpath
COPY toxiproxy/ /server/
COPY node-host/ /host/
COPY slow-disk/ /slow-disk/
RUN cd /server && go build -o /out/server \
 && go build -o /out/host /host/*.go \
 && cd /slow-disk && go build -o /out/slow-disk

FROM scratch
COPY --from=build /out/server /toxiproxy
COPY --from=build /out/host /out/slow-disk /
EXPOSE 8474
ENTRYPOINT ["/toxiproxy"]
CMD ["-host=0.0.0.0"]

#!/bin/sh
# Runs a command with images of WireMock and Mailpit that are made of packages, for machines that reach no
# container registry. It needs Maven, micromamba, and what the script of the example shop needs.
set -eu
export WIREMOCK_IMAGE=calls-and-mail/wiremock MAILPIT_IMAGE=calls-and-mail/mailpit
base=calls-and-mail/debian

docker image inspect $WIREMOCK_IMAGE $MAILPIT_IMAGE >/dev/null 2>&1 || (
  folder=$(mktemp -d)
  trap 'rm -rf "$folder"' EXIT
  cd "$folder"
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
  mmdebstrap --quiet --variant=essential --include=openjdk-25-jre-headless,curl trixie debian.tar "$mirror"
  docker import debian.tar $base

  mvn --batch-mode --quiet dependency:copy -Dartifact=org.wiremock:wiremock-standalone:3.13.2 -DoutputDirectory=jars
  docker build --quiet --tag $WIREMOCK_IMAGE --file - jars <<END
FROM $base
COPY *.jar /wiremock.jar
WORKDIR /home/wiremock
HEALTHCHECK --interval=2s --start-period=60s CMD curl -f http://localhost:8080/__admin/health
ENTRYPOINT ["java", "-jar", "/wiremock.jar"]
END

  micromamba create --yes --quiet --prefix "$folder/conda" --channel conda-forge mailpit=1.30.1
  docker build --quiet --tag $MAILPIT_IMAGE --file - conda/bin <<END
FROM $base
COPY mailpit /
HEALTHCHECK --interval=2s --start-period=60s CMD /mailpit readyz
ENTRYPOINT ["/mailpit"]
END
) >&2

exec "$(dirname "$0")/../compose-shop/without-registry.sh" "$@"

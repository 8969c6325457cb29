#!/bin/sh
# Runs a command with images of Python and PostgreSQL that are made of Debian's packages, for machines
# that reach no container registry. It needs mmdebstrap, and root on Debian.
set -eu
export PYTHON_IMAGE=compose-shop/python POSTGRES_IMAGE=compose-shop/postgres
base=compose-shop/debian

has() { docker image inspect "$1" >/dev/null 2>&1; }

if ! has $base; then
  archive=$(mktemp --suffix .tar)
  trap 'rm -f "$archive"' EXIT
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
  mmdebstrap --quiet --variant=essential --include=postgresql-17,python3-pip,python3-confluent-kafka,python3-pg8000 \
    trixie "$archive" "$mirror"
  docker import "$archive" $base >&2
  rm "$archive"
fi

has $PYTHON_IMAGE || docker build --quiet --tag $PYTHON_IMAGE - >&2 <<END
FROM $base
ENV PIP_BREAK_SYSTEM_PACKAGES=1
END

has $POSTGRES_IMAGE || docker build --quiet --tag $POSTGRES_IMAGE - >&2 <<END
FROM $base
ENV PATH=/usr/lib/postgresql/17/bin:/usr/bin PGDATA=/var/lib/postgresql/data
RUN install -d -o postgres /run/postgresql
USER postgres
RUN initdb --encoding UTF8 && echo 'host all all samenet trust' >> \$PGDATA/pg_hba.conf
STOPSIGNAL SIGINT
CMD ["postgres", "-c", "listen_addresses=*"]
END

exec "$@"

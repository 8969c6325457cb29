#!/usr/bin/env bash
# The main process of a Job. Files can be copied out of a container only while it is running, so this script keeps it running after
# kafka-chaos has ended. Then it exits with the status of kafka-chaos.
#
#     keep-results COMMAND…     runs the command, and waits until its results have been fetched
#     keep-results --wait       returns when the command has ended, and prints its exit status
#     keep-results --archive    prints the folder "results" as a tar.gz archive
#     keep-results --release    lets the container exit
set -u

case $1 in
--wait)
  until [[ -s .status ]]; do sleep 0.5; done
  exec cat .status
  ;;
--archive)
  mkdir -p results
  # After a bug in kafka-chaos, the user is asked to attach this file to an issue.
  cp kafka-chaos-defect-* results 2>/dev/null
  exec tar -czf - -C results .
  ;;
--release) exec touch .released ;;
esac

keep_seconds=${KEEP_RESULTS_SECONDS:-3600}
# Kubernetes sends SIGTERM only to this process. After it, the results are kept just long enough for a script that is waiting for them.
trap 'kill -TERM "${child:-}" 2>/dev/null; keep_seconds=10 SECONDS=0' TERM
"$@" &
child=$!
# A signal interrupts "wait".
while kill -0 "$child" 2>/dev/null; do wait "$child"; done
wait "$child"
status=$?
child=
# A shell reports death by a signal as 128 or more, for example if kafka-chaos ran out of memory. That is no verdict.
if ((status > 128)); then
  echo "the command was ended by signal $((status - 128))" >&2
  status=2
fi

echo "$status" >.status
SECONDS=0
until [[ -e .released ]] || ((SECONDS >= keep_seconds)); do sleep 0.5; done
exit "$status"

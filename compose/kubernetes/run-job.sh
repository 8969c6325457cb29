#!/usr/bin/env bash
# Runs a Job of kafka-chaos, shows its output, copies its results to results/TIME-JOB, and exits with the status of kafka-chaos.
# It asks first, unless you pass --yes. Without a result, the status is 2. See docs/guides/kubernetes.md.
#
#     run-job.sh MANIFEST [--yes] [OPTION…]     the other options are those of kubectl, such as --namespace and --context
set -u

say() { echo "$*" >&2; }
fail() { say "$*"; exit 2; }
kube() { kubectl "${options[@]}" "$@"; }

[[ -f ${1:-} ]] || fail 'usage: run-job.sh MANIFEST [--yes] [--namespace NAMESPACE] [--context CONTEXT]'
manifest=$1
shift
# The current context can change during a long run. A --context of the user comes later, and wins.
options=(--context="$(kubectl config current-context 2>/dev/null)")
is_confirmed=
for option in "$@"; do
  if [[ $option == --yes ]]; then is_confirmed=1; else options+=("$option"); fi
done
start_seconds=${START_WITHIN_SECONDS:-300}

job=$(kube create --filename="$manifest" --dry-run=client --output=name | grep '^job\.batch/')
[[ $job && $job != *$'\n'* ]] || fail "$manifest must contain exactly one Job"
name=${job#*/}
# Otherwise the verdict of an earlier Job could be mistaken for this one's.
existing=$(kube get "$job" --ignore-not-found --output=name) || exit 2
[[ -z $existing ]] || fail "the Job $name already exists; wait until it has ended, and delete it with \"kubectl delete job $name\""

kube auth can-i create pods --subresource=exec --quiet || fail 'the permission to create pods/exec is missing; it is needed to fetch the results'

if [[ ! $is_confirmed ]]; then
  say "The Job $name can restart or kill brokers. With ${options[*]}, it will run:"
  say "$(kube create --filename="$manifest" --dry-run=client --output='jsonpath={.spec.template.spec.containers[*].args[*]}')"
  [[ -t 0 ]] || fail 'cannot ask for confirmation without a terminal; add --yes to confirm'
  read -r -p 'Continue? [y/N] ' answer
  [[ $answer =~ ^[Yy](es)?$ ]] || fail 'cancelled; nothing was changed'
fi

# In the foreground, so that the Job exists until its pod has healed the cluster, and no second Job starts before then.
delete_job() { kube delete "$job" --cascade=foreground --ignore-not-found "$@" >/dev/null; }

give_up() {
  say "$*"
  delete_job
  exit 2
}

trap 'give_up "interrupted before the Job had started"' INT TERM
kube apply --filename="$manifest" >&2 || give_up "$manifest could not be applied"
kube patch "$job" --type=merge --patch='{"spec":{"suspend":false}}' >/dev/null || give_up "the Job $name could not be started"
uid=$(kube get "$job" --output='jsonpath={.metadata.uid}') || give_up "the Job $name cannot be read"

# Prints the name of the pod, its phase, and why its container is waiting.
describe_pod() {
  kube get pods --selector="controller-uid=$uid" \
    --output='jsonpath={range .items[*]}{.metadata.name} {.status.phase} {.status.containerStatuses[*].state.waiting.reason}{end}'
}

list_warnings() {
  kube get events --field-selector="type=Warning,$1" --output='jsonpath={range .items[*]}{"\n  "}{.message}{end}'
}

SECONDS=0
while read -r pod phase reason <<<"$(describe_pod)" && [[ ${phase:-Pending} == Pending ]]; do
  # Without a pod, a warning means that Kubernetes has refused it, for example because of a quota.
  [[ $pod ]] && subject=involvedObject.name=$pod || subject=involvedObject.uid=$uid
  if [[ $reason =~ BackOff|Never|Invalid|Create.*Error || (! $pod && $(list_warnings "$subject")) ]] || ((SECONDS > start_seconds)); then
    give_up "the Job $name did not start:$(list_warnings "$subject")"
  fi
  sleep 1
done

in_pod() { kube exec "$pod" --container=kafka-chaos -- keep-results "$@"; }

trap 'say "deleting the Job; kafka-chaos cleans up first"; delete_job --wait=false' INT TERM
# In a process group of its own, so that the output continues after Ctrl-C.
set -m
kubectl "${options[@]}" logs --follow "$pod" --container=kafka-chaos </dev/null &
logs=$!
set +m
trap 'kill "$logs" 2>/dev/null' EXIT

# A load balancer can close an idle connection, and the API server can be away for a moment.
failures=0
while [[ ! ${status:-} ]]; do
  # "read" can be interrupted by a signal, unlike a command substitution.
  read -r status < <(in_pod --wait 2>/dev/null) && break
  if state=$(describe_pod); then
    [[ $state == *' Running'* ]] || give_up "the pod $pod ended without a result; see \"If the Job is killed\" in docs/guides/kubernetes.md"
    failures=0
  elif ((++failures > 60)); then
    fail "Kubernetes is not responding; the Job $name may still be running"
  fi
  sleep 1
done

folder=results/$(date +%Y-%m-%dT%H-%M-%S)-$name
mkdir -p "$folder"
set -o pipefail
in_pod --archive | tar -xzf - -C "$folder" || fail "the results could not be copied; the pod $pod keeps them for a while"
in_pod --release 2>/dev/null && wait "$logs"
delete_job
rmdir "$folder" 2>/dev/null || say "The results are in $folder"
exit "$status"

/**
 * What kafka-chaos runs in the container of a Kafka node. Kafka's own start scripts need bash, so every image
 * has it. The scripts use little else, because images have few other programs.
 */

import type { PodContainer } from '../cluster-file.ts';
import { type Kubectl, silenceMs } from './kubectl.ts';

/**
 * Kafka locks each of its data directories. With a shared process namespace, `/proc` also has the processes
 * of other containers.
 */
const findKafka = `
shopt -s nullglob
for process in /proc/[0-9]*; do
  [[ $process/root -ef / && $(<"$process/comm") == java ]] || continue
  locks=$(ls -l "$process/fd" 2>/dev/null | grep '/\\.lock$') && pid=\${process#/proc/} && break
done
[[ $pid ]] || { echo 'Kafka is not running in this container' >&2; exit 1; }
`;

/** Prints lines of `name=value`: those of meta.properties, and the topic id of each replica. */
const inspect = `${findKafka}
echo "pid=$pid"
type -P prlimit >/dev/null && echo prlimit=true
while read -r lock; do
  directory=\${lock#* -> }; directory=\${directory%/.lock}
  [[ -f $directory/meta.properties ]] || continue
  echo "directory=$directory"
  grep -E '^(cluster|node|broker)\\.id=' "$directory/meta.properties"
  for file in "$directory"/*[0-9]/partition.metadata; do
    [[ $file == */__cluster_metadata-0/* ]] && continue
    while read -r name value || [[ $name ]]; do [[ $name == topic_id: ]] && echo "topic=$value"; done <"$file"
  done
done <<<"$locks"
true`;

/** Prints a line just before the signal, and ends with the container. */
const signal = `${findKafka}
echo "$pid"; kill -s "$1" "$pid" || exit
[[ $1 == QUIT ]] || while kill -0 "$pid" 2>/dev/null; do read -r -t 0.1 _; (( $? == 1 )) && exit; done`;

/** The kernel sends SIGKILL to a process that has used up its CPU time, even to process 1. */
const exhaustCpuTime = `${findKafka}
echo "$pid"; prlimit --pid "$pid" --cpu=1:1`;

/** Prints a line when the process is frozen, and resumes it when the input ends or stays silent. */
const freeze = `${findKafka}
trap 'kill -s CONT "$pid"' EXIT
kill -s STOP "$pid" || exit
echo "$pid"
while read -r -t ${silenceMs / 1_000} _; do :; done`;

const resume = `${findKafka}
kill -s CONT "$pid"`;

/** Takes a host, a port, a request with escapes, and a timeout in seconds. Prints the `answer` of a ping. */
const ping = `
exec 2>/dev/null
exec 3<>"/dev/tcp/$1/$2" || { echo refused; exit; }
printf %b "$3" >&3
LC_ALL=C read -r -t "$4" -N 1 -u 3 _
case $? in 0) echo bytes;; 1) echo closed;; *) echo silent;; esac`;

/** Prints the time in seconds for each line that is not a heartbeat. */
const clock = `
LC_ALL=C
while read -r -t ${silenceMs / 1_000} line; do [[ -z $line ]] || echo "\${EPOCHREALTIME:-$(date +%s.%N)}"; done`;

const scripts = { clock, inspect, signal, exhaustCpuTime, freeze, resume, ping };

/** The arguments stay arguments: none of them becomes part of the script. */
export const formatScript = (name: keyof typeof scripts, ...args: string[]): string[] => [
  'bash',
  '-c',
  scripts[name],
  `kafka-chaos-${name}`,
  ...args,
];

/**
 * Runs a script until it ends.
 * @returns its standard output
 * @throws KubectlError
 */
export const runScript = (
  kubectl: Kubectl,
  { name, container }: PodContainer,
  ...script: Parameters<typeof formatScript>
): Promise<string> =>
  kubectl.run(['exec', `--container=${container}`, name, '--', ...formatScript(...script)]);

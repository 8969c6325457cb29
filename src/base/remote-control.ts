import { basename } from 'node:path';

export const remoteControl = /^(?:(?:docker|podman)(?:-compose)?|nerdctl|kubectl|oc|ssh|sshpass|systemctl)$/;
/** Words that can come before the program of a command. */
const prefix = /^(?:\w+=.*|-.*|exec|env|sudo|nohup|time)?$/;
const shellHelper = /^(?:cd|export|set|echo|sleep|tee|wait|true)$/;
const quotedOrRedirected = /'[^']*'|"(?:\\.|[^"\\])*"|\$\([^)]*\)|\\\n|\d?>&\d/g;

/**
 * Finds the plain cases before a cluster boots. `docker compose up -d db && ./app` is not one of them.
 * @returns the program, such as docker, if the command line runs nothing that could be the application itself
 */
export function findRemoteControl(commandLine: string): string | undefined {
  const programs = commandLine
    .replaceAll(quotedOrRedirected, '_')
    .split(/[;&|\n]/)
    .flatMap((command) => command.split(/\s+/).find((word) => !prefix.test(word)) ?? [])
    .map((program) => basename(program))
    .filter((program) => !shellHelper.test(program));
  return programs.every((program) => remoteControl.test(program)) ? programs.at(-1) : undefined;
}

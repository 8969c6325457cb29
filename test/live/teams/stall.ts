/** Freezes a team's unchanged service for longer than `max-planned-outage`, without telling kafka-chaos. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import type { Running } from '../follow.ts';
import { moments } from '../moments.ts';
import type { Project } from './project.ts';

/** A watch measures the undisturbed cluster for up to 3 s, and judges what follows. */
const baselineMs = 6_000;
const excessMs = 8_000;

/**
 * Call this before the command starts.
 * @returns a function that stalls the service as soon as the command measures it
 */
export function prepareStall({ folder, file }: Project): (command: Running) => Promise<void> {
  const text = readFileSync(file, 'utf8');
  const limitMs = Number.parseFloat(parse(text)['max-planned-outage']) * 1_000;
  writeFileSync(
    file,
    text.replaceAll(/^ *service-command: /gm, (key) => `${key}echo $$ > service.pid; exec `),
  );

  return async (command) => {
    await command.says(new RegExp(`${RegExp.escape(moments.probing)}|^restarting `, 'm'));
    await sleep(baselineMs);
    const pid = Number.parseInt(readFileSync(join(folder, 'service.pid'), 'utf8'), 10);
    process.kill(pid, 'SIGSTOP');
    await sleep(limitMs + excessMs);
    process.kill(pid, 'SIGCONT');
  };
}

/**
 * A client library that runs as a program of its own: see docs/guides/clients.md. Kafka-chaos writes a
 * line of JSON for each record to its input, and reads a line for each result or delivery, in the format of
 * Kafka's verifiable clients.
 */

import { accessSync, constants, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { EnvironmentError, UsageError } from '../../base/errors.ts';
import { launch } from '../../base/launch.ts';
import { unlessAborted } from '../../base/promises.ts';
import type { PipedProgram } from '../../model/cluster/built-program.ts';
import { writeClientFiles } from '../access/client-files.ts';
import { type Attempt, type Producer, unanswered } from '../requests/attempt.ts';
import { encodePayload } from '../requests/payload.ts';
import type { ClientLibrary, ProducerOptions, Reading, ReadOptions, WriteOptions } from './library.ts';
import { type ClientLine, parseClientLine } from './verifiable-lines.ts';

const graceMs = 2_000;
/** Of its output, to find the error in them. */
const maxLines = 30;
const startsWithinMs = 30_000;
const ended: Attempt = { outcome: 'unknown', error: { name: 'PROGRAM_ENDED' } };

/** @param path of the program; Node runs JavaScript and TypeScript */
export function programLibrary(name: string, path: string): ClientLibrary {
  return {
    name,
    summary: `the program ${path}`,
    settings: { producer: {}, consumer: {} },
    isProgram: true,
    requireInstalled: () => requireProgram(path),
    write: async (options) => options.drive(await openProducer(path, options)),
    read: (options) => readInGroup(path, options),
  };
}

const isError = (line: string): boolean => /^(\w+\.)*\w*(Error|Exception)\b.*:/.test(line.trim());
const isScript = (path: string) => /\.[cm]?[jt]s$/.test(path);

function requireProgram(path: string): void {
  const file = statSync(path, { throwIfNoEntry: false });
  if (file === undefined) throw new UsageError(`--client ${path}: there is no such file`);
  if (!file.isFile()) throw new UsageError(`--client ${path} is a folder, not a program`);
  try {
    if (!isScript(path)) accessSync(path, constants.X_OK);
  } catch {
    throw new UsageError(`--client ${path} is not executable; run "chmod +x ${path}"`);
  }
}

interface Program {
  send(line: string): void;
  /** Resolves when the program has ended, with the reason. */
  ended: Promise<string>;
  stop(): Promise<void>;
  kill(): Promise<void>;
}

/** Starts the program, and waits for its line "startup_complete". */
async function start(
  path: string,
  task: 'produce' | 'consume',
  {
    access,
    log,
    ...options
  }: Pick<WriteOptions, 'access' | 'log' | 'topic' | 'clientId' | 'settings' | 'built'>,
  environment: Record<string, string>,
  handle: (line: ClientLine) => void,
): Promise<Program> {
  const files = writeClientFiles(access);
  const own = {
    KAFKA_TOPIC: options.topic,
    KAFKA_CLIENT_ID: options.clientId,
    KAFKA_SETTINGS: JSON.stringify(options.settings),
  };
  const { command = isScript(path) ? [process.execPath, resolve(path)] : [resolve(path)], containers } =
    options.built ?? {};
  const variables = { ...files.environment, ...own, ...environment };
  const { child, closed, signal, endInput }: PipedProgram =
    (await containers?.launch([...command, task], variables)) ??
    // A group, because the program can be a script that starts the client.
    launch([...command, task], { env: { ...process.env, ...variables }, group: 'dependent' });
  const ready = Promise.withResolvers<void>();
  const last: string[] = [];
  let latestError: string | undefined;
  const note = (line: string) => {
    log(line);
    if (isError(line)) latestError = line;
    if (line.trim() !== '') last.push(line);
    if (last.length > maxLines) last.shift();
  };
  createInterface({ input: child.stderr! }).on('line', note);
  let mistake: string | undefined;
  createInterface({ input: child.stdout! }).on('line', (line) => {
    try {
      const parsed = parseClientLine(line);
      if (parsed === undefined) note(line);
      else if (parsed.name === 'startup_complete') ready.resolve();
      else handle(parsed);
    } catch (error) {
      mistake ??= (error as Error).message;
      signal('SIGKILL');
    }
  });
  const ended = closed.then(
    (how) => how.error?.message ?? mistake ?? how.signal ?? `exit code ${how.status}`,
  );
  const stop = async () => {
    await endInput(graceMs);
    signal('SIGKILL');
    files[Symbol.dispose]();
  };
  const kill = async () => {
    signal('SIGKILL');
    await stop();
  };
  const timeout = setTimeout(
    () => ready.reject(new EnvironmentError(`${path} ${task} did not print "startup_complete" within 30 s`)),
    startsWithinMs,
  );
  void ended.then((reason) => {
    // Python's and Java's error is in the last line. Node prints it first, and then a stack and its version.
    const error = last.find(isError) ?? (last.at(-1)?.startsWith('Node.js v') ? latestError : last.at(-1));
    const output = error === undefined ? '' : `: ${error.trim()}`;
    ready.reject(new EnvironmentError(`${path} ${task} exited (${reason}) before it was ready${output}`));
  });
  try {
    await ready.promise;
  } catch (error) {
    await kill();
    throw error;
  } finally {
    clearTimeout(timeout);
  }
  return { send: (line) => void child.stdin!.write(`${line}\n`), ended, stop, kill };
}

async function openProducer(
  path: string,
  options: ProducerOptions & Pick<WriteOptions, 'log' | 'settings' | 'built'>,
): Promise<Producer> {
  const pending = new Map<string, (attempt: Attempt) => void>();
  const complete = (payload: string, attempt: Attempt) => {
    pending.get(payload)?.(attempt);
    pending.delete(payload);
  };
  const environment = {
    KAFKA_ACKS: options.acks === -1 ? 'all' : String(options.acks),
    ...(options.idempotent !== undefined && { KAFKA_ENABLE_IDEMPOTENCE: String(options.idempotent) }),
  };
  const program = await start(path, 'produce', options, environment, (line) => {
    if (line.name === 'sent') complete(line.value, line.attempt);
  });
  let isRunning = true;
  let isClosing = false;
  void program.ended.then((reason) => {
    isRunning = false;
    options.log(`the program exited (${reason})`);
    for (const payload of pending.keys()) complete(payload, isClosing ? unanswered : ended);
  });
  return {
    async send(partition, value) {
      if (!isRunning) return { outcome: 'fail', error: ended.error! };
      const payload = encodePayload(value).toString('latin1');
      const { promise, resolve } = Promise.withResolvers<Attempt>();
      pending.set(payload, resolve);
      program.send(JSON.stringify({ partition, value: payload }));
      return await promise;
    },
    async close() {
      isClosing = true;
      await program.stop();
    },
  };
}

async function readInGroup(path: string, options: ReadOptions): Promise<Reading> {
  const { groupId, readUncommitted, signal, onDelivery, onPosition, onGroup } = options;
  const reading = Promise.withResolvers<void>();
  const environment = {
    KAFKA_GROUP_ID: groupId,
    KAFKA_ISOLATION_LEVEL: readUncommitted ? 'read_uncommitted' : 'read_committed',
  };
  const program = await start(path, 'consume', options, environment, (line) => {
    if (line.name === 'group') onGroup(line.change);
    if (line.name !== 'delivered') return;
    reading.resolve();
    onDelivery(line.delivery);
    onPosition(line.delivery.partition, line.delivery.offset + 1);
  });
  let hasExited = false;
  void program.ended.then((reason) => {
    hasExited = true;
    options.log(`the program exited (${reason})`);
    reading.reject(
      new EnvironmentError(`the command "${path} consume" exited (${reason}) before it delivered a record`),
    );
  });
  try {
    await unlessAborted(reading.promise, signal);
  } catch (error) {
    await program.stop();
    throw error;
  }
  return { hasExited: () => hasExited, close: program.stop, kill: program.kill };
}

/** A program that puts itself behind the gate, and then becomes the shell of a command. */
import { writeSync } from 'node:fs';
import { constants } from 'node:os';
import { holdConnectCalls, restoreSignal, sendDescriptor } from './system-calls.ts';

const socketToGate = 3;
const [command, nodeOptions] = process.argv.slice(2);

const listener = holdConnectCalls();
if (listener === undefined)
  writeSync(2, 'kafka-chaos cannot check connections before they open, because seccomp is not available\n');
else sendDescriptor(socketToGate, listener);

// Node ignores these signals, and the command would inherit that.
for (const signal of [constants.signals.SIGPIPE, constants.signals.SIGXFSZ]) restoreSignal(signal);
process.execve!('/bin/sh', ['/bin/sh', '-c', command!], {
  ...process.env,
  ...(nodeOptions && { NODE_OPTIONS: nodeOptions }),
});

/** The rolling restart, which most steps are. */

import { type Block, type Check, check, type Instructions, place, shell, text } from './blocks.ts';
import {
  areReplicasInSync,
  hasNoPlaceholders,
  isBrokerRunning,
  isControllerCaughtUp,
  isInstalled,
  isRunningVersion,
  startKafka,
  stopKafka,
} from './commands.ts';
import type { OutlinedStep } from './outline.ts';

/** A node is both a broker and a controller. */
export type NodeKind = 'broker' | 'controller' | 'node';

interface Restart {
  kind: NodeKind;
  /** The versions before and after the restart. */
  from: string;
  to: string;
  /** Of the node's file. */
  diff: string[];
}

const checks: Record<NodeKind, Check[]> = {
  broker: [isBrokerRunning, areReplicasInSync],
  controller: [isControllerCaughtUp],
  node: [isControllerCaughtUp, isBrokerRunning, areReplicasInSync],
};

export function restartNodes({ number }: OutlinedStep, { kind, from, to, diff }: Restart): Instructions {
  const copy = `"$CONFIG.before-step-${number}"`;
  const restoreFile = `cp -p "$CONFIG" "$CONFIG.undone-step-${number}" && mv ${copy} "$CONFIG"`;
  const restart = (version: string): string =>
    `${stopKafka(kind === 'controller' ? kind : 'broker')} && ${startKafka(version)}`;
  const edit: Block[] = [
    text('Keep a copy of its file:'),
    // A second attempt must not overwrite the copy.
    shell(`cp -pn "$CONFIG" ${copy}`),
    text('Change the file:'),
    { kind: 'code', language: 'diff', lines: diff },
    ...check(...hasNoPlaceholders(diff)),
  ];
  return {
    blocks: [
      place(`each ${kind}, one at a time`),
      ...(from === to
        ? []
        : [
            text(`Install Kafka ${to}, with your plug-ins and your logging configuration.`),
            ...check(isInstalled(to)),
          ]),
      ...(diff.length === 0 ? [] : edit),
      text(`Restart the ${kind}:`),
      shell(restart(to)),
      ...check(isRunningVersion(to), ...checks[kind]),
    ],
    wayBack: [
      place(`each ${kind} that you have changed, one at a time`),
      shell(...(diff.length === 0 ? [] : [restoreFile]), restart(from)),
      ...check(isRunningVersion(from), ...checks[kind]),
    ],
  };
}

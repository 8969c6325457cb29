/** Reads the literal values of a Terraform file. Its expressions are not evaluated. */

import { UsageError } from '../../base/errors.ts';
import type { Gap } from '../../base/gap.ts';
import { terraformFile } from '../../base/text/other-formats.ts';
import { describeCommand } from './broker-description.ts';
import { type BrokerSettings, type ManagedCluster, readBrokerProperties } from './broker-properties.ts';
import { mskDefaults } from './msk-revision.ts';

const heredoc = /<<-?(\w+)[ \t]*(\n[\s\S]*?)^[ \t]*\1[ \t]*$/gm;
const comment = /^[ \t]*\/\*[\s\S]*?\*\/|(^|[ \t])(#|\/\/).*/gm;
const ofMsk = /"aws_msk_(cluster|configuration)"|\/msk-[\w-]*cluster\/aws"/;

const otherSettings: Gap = {
  subject: 'the broker settings that your Terraform file does not list',
  reason: `your provider may have its own defaults (pass the output of ${describeCommand})`,
};

/** @throws UsageError unless the file embeds exactly one block of properties */
export function readTerraformFile(text: string): BrokerSettings {
  // The rest of the file also has names with dots, such as `module.vpc.id`, which are no settings.
  const [block, ...others] = text.matchAll(heredoc).filter((each) => /^[ \t]*\w+\.[\w.]+ *=/m.test(each[2]!));
  if (block === undefined || others.length > 0)
    throw new UsageError(`${terraformFile}; pass a server.properties file`);
  const file = readBrokerProperties(block[2]!);
  const code = text.replaceAll(heredoc, '').replaceAll(comment, '');
  if (!ofMsk.test(code)) return { ...file, unread: otherSettings };
  return { ...file, unread: mskDefaults, managed: readMskCluster(code) };
}

/** MSK's versions look like 3.5.1, 2.8.2.tiered, 3.7.x and 3.7.x.kraft. */
function readMskCluster(code: string): ManagedCluster {
  const written = readAttribute(code, 'kafka_version') ?? '';
  const version = /^\d+\.\d+(\.\d+)?/.exec(written)?.[0];
  const hasZooKeeper = Number.parseInt(written, 10) < 4 && !written.endsWith('.kraft');
  return {
    provider: 'Amazon MSK',
    ...(version !== undefined && { version, mode: hasZooKeeper ? 'zk' : 'kraft' }),
    brokers: Number(readAttribute(code, 'number_of_broker_nodes')) || undefined,
    zones: countSubnets(code),
  };
}

/**
 * MSK requires two or three subnets, each in its own availability zone.
 * @returns undefined unless the subnets are listed one by one, and all clusters have the same number
 */
function countSubnets(code: string): number | undefined {
  const lists = code.matchAll(
    /^[ \t]*(?:broker_node_)?client_subnets[ \t]*=[ \t]*(?:\[((?:[^[\]]|\[[\w"-]+\])*)\][ \t]*$)?/gm,
  );
  const [count = 0, ...others] = new Set(
    lists.map(([, list = '']) => (/\bfor\s|[({]/.test(list) ? 0 : (list.match(/[^\s,][^,]*/g)?.length ?? 0))),
  );
  return count > 1 && others.length === 0 ? count : undefined;
}

/** @returns undefined if the value is an expression, or if several clusters have different values */
function readAttribute(code: string, name: string): string | undefined {
  const assignments = code.matchAll(new RegExp(`^[ \\t]*${name}[ \\t]*=(.*)`, 'gm'));
  const [value = '', ...others] = new Set(assignments.map(([, each]) => each!.trim()));
  return others.length > 0 ? undefined : /^"?(\d[\w.]*)"?$/.exec(value)?.[1];
}

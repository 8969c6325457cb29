/** Generates the JSON Schema of the project file from the definitions of the commands. */

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { renameOption } from '../../../src/base/compatibility/names.ts';
import { commands } from '../../../src/entry/extensions.ts';
import { clientRoles } from '../../../src/model/cluster/team-client.ts';
import { teamTraits } from '../../../src/model/defects/traits.ts';
import type { Option } from '../../../src/session/options/option.ts';
import type { acceptanceKeys } from '../../../src/session/project/objectives.ts';
import { type Commands, listKeys, listSections } from '../../../src/session/project/option-keys.ts';
import { teamYaml } from './in-project.ts';

/** Editors take `4.0` for a number. */
const value = z.union([z.string().min(1), z.number()]).meta({ id: 'value' });
const values = z.union([value, z.array(value)]).meta({ id: 'values' });

const client = z
  .strictObject({
    library: value.describe('a name of "list clients", or the path of a program'),
    role: z.enum(clientRoles).describe('default: both').optional(),
    version: value.describe('the version of the library in production').optional(),
    config: value.describe('its own file, instead of client-config').optional(),
  })
  .meta({ id: 'client' });
const ownTypes: Record<string, z.ZodType> = {
  '<libraries>': z.union([value, client, z.array(z.union([value, client]))]),
  '<id=rack>': z.union([values, z.record(z.string(), value)]),
};

/** Editors accept it, but do not offer it. */
const earlierKey = value.meta({ id: 'earlier', doNotSuggest: true });

/** An option of several commands is described once. */
const shared = new Map<Option, z.ZodType>();

function describeOptions(command: string): Record<string, z.ZodType> {
  const present = Object.fromEntries(
    Array.from(listKeys((commands as Commands)[command]!), ([key, { option }]) => {
      const { takes, isList, hasCommas, help } = option;
      const type = ownTypes[takes ?? ''] ?? (isList || hasCommas ? values : value);
      const meta = { id: `${command}.${key}`, description: help };
      if (!shared.has(option)) shared.set(option, (takes === undefined ? z.boolean() : type).meta(meta));
      return [key, shared.get(option)!];
    }),
  );
  const earlier = ['app', 'app-health', 'pipeline'].filter((key) => renameOption(key) in present);
  return { ...present, ...Object.fromEntries(earlier.map((key) => [key, earlierKey])) };
}

const top = describeOptions('run');
const sections = listSections(commands).map((name) => {
  const section = z.strictObject(describeOptions(name)).partial().describe(`options for "${name}" only`);
  return [name, top[name]?.or(section) ?? section] as const;
});
const limits = z
  .record(z.string(), value)
  .describe('the highest allowed value of each metric, such as recovery.fullIsrMs: 60s');
const acceptance = z.strictObject({
  why: z.string().min(1).describe('the reason, which the results show'),
  'max-outage': value.describe('replaces max-outage for this experiment').optional(),
  of: values.describe('whose outages max-outage covers: kafka, clients or service (default: all)').optional(),
  limits: limits.optional(),
  topics: values.describe('names or patterns of topics that may be unavailable').optional(),
  findings: values.describe('only for upgrade: the names of findings that do not stop it').optional(),
} satisfies Record<(typeof acceptanceKeys)[number], z.ZodType>);
const schema = z
  .strictObject({
    ...top,
    ...Object.fromEntries(sections),
    'max-planned-outage': value.describe(
      'replaces max-outage in brokers-restart, "upgrade" and "watch", such as 5s',
    ),
    suites: z
      .record(z.string(), values)
      .describe('your own suites, each a list of experiment names, files or other suites'),
    limits,
    uses: z
      .partialRecord(z.enum(teamTraits), z.boolean())
      .describe("what your files do not show, and Kafka's known defects depend on"),
    accept: z
      .record(z.string(), acceptance)
      .describe('known weaknesses, by the name of an experiment or a risk, "upgrade", "watch" or "all"'),
  })
  .partial()
  .meta({ title: 'kafka-chaos.yaml' });

test('docs/kafka-chaos.schema.json is up to date', async () => {
  const json = JSON.stringify(z.toJSONSchema(schema, { target: 'draft-7' }), null, 2);
  await expect(`${json}\n`).toMatchFileSnapshot('../../../docs/kafka-chaos.schema.json');
});

test('the schema accepts valid files, and no others', () => {
  const isValid = (text: string) => schema.safeParse(parse(text)).success;
  const valid = [teamYaml, 'app: ./shop', 'kafka: 4.0', 'alerts: [a.yml]', 'alerts: { gate: true }'];
  const invalid = ['yes: true', 'to: 4.4.0', 'record: { id: 1 }', 'accept: { all: { topics: a } }'];
  expect([...valid, ...invalid].filter(isValid)).toEqual(valid);
});

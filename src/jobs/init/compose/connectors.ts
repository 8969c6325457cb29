import { globSync } from 'node:fs';
import { basename } from 'node:path';
import { formatCommand } from '../../../base/format-command.ts';
import { shortenList } from '../../../base/text/words.ts';
import { type ComposeModel, listHostNames } from '../../../features/service/compose/model.ts';
import { readSmallFile } from '../../../features/service/compose/secrets.ts';
import { listSettings } from '../../../features/service/compose/settings.ts';
import type { Connector, Flow } from './chain.ts';
import type { Line } from './line.ts';

/** Looks in the current folder and its direct subfolders. */
export const findConnectors = (model: ComposeModel): Connector[] =>
  globSync(['*.json', '*/*.json'])
    .sort()
    .flatMap((path) => readConnector(path, model) ?? []);

function readConnector(path: string, { services }: ComposeModel): Connector | undefined {
  let content: { config?: Record<string, unknown> };
  try {
    content = JSON.parse(readSmallFile(path)) ?? {};
  } catch {
    return undefined;
  }
  const config: Record<string, unknown> = content.config ?? content;
  if (config['connector.class'] === undefined) return undefined;
  const addresses = Object.entries(config).flatMap(([key, value]) =>
    /hostname$|connection\.(ur[il]|string)$/.test(key) ? String(value).split(/[^\w.-]+/) : [],
  );
  const hosts = Object.keys(services).filter((name) =>
    listHostNames(name, services[name]!).some((host) => addresses.includes(host)),
  );
  // It belongs to another Compose file, or to production.
  if (addresses.length > 0 && hosts.length === 0) return undefined;
  const topics = String(config.topics ?? '').match(/[\w.-]+/g) ?? [];
  return {
    path,
    isWrapped: content.config !== undefined,
    isSink: topics.length > 0 || 'topics.regex' in config,
    hosts,
    topics: topics.map((name) => ({ name, place: path, use: 'input' })),
  };
}

/** Whether a service of the project registers a connector. */
export const hasRegistration = (model: ComposeModel): boolean =>
  Object.values(model.services)
    .filter(({ profiles }) => profiles === undefined)
    .flatMap((service) => listSettings(service, model))
    .some(({ text }) => text.includes('/connectors') && /POST|PUT|--data|--json| -d /.test(text));

export function proposeRegistration({ model, chain }: Flow, connectors: readonly Connector[]): Line[] {
  const worker = chain.find(({ isConnect }) => isConnect);
  if (worker === undefined || hasRegistration(model)) return [];
  const only = connectors.length === 1 ? connectors[0] : undefined;
  const { CONNECT_REST_PORT, REST_PORT, CONNECT_LISTENERS } = worker.service.environment ?? {};
  const port = /\d+$/.exec(CONNECT_LISTENERS ?? CONNECT_REST_PORT ?? REST_PORT ?? '')?.[0] ?? 8083;
  const url = `http://${worker.name}:${port}/connectors`;
  const name = encodeURIComponent(basename(only?.path ?? '', '.json'));
  const target = only?.isWrapped === false ? ['-X', 'PUT', `${url}/${name}/config`] : [url];
  const request = formatCommand(['-d', `@${only?.path ?? 'FILE'}`, ...target]);
  const paths = shortenList(connectors.map(({ path }) => path).join(', '), 10);
  return [
    {
      key: 'after-start',
      value: [`curl -sS --fail-with-body -H Content-Type:application/json ${request}`],
      guess: 'no service registers the connector',
      fillIn: only ? undefined : `the JSON file of the connector${paths && ` (found: ${paths})`}`,
    },
  ];
}

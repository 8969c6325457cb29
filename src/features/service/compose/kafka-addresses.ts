/** Tells the addresses of Kafka brokers from the other addresses in the settings of a service. */
import { type ComposeModel, type ComposeService, listExtraHosts, listHostNames } from './model.ts';
import { type Address, listAddresses, type Setting } from './settings.ts';

/** The addresses of Kafka brokers whose host is no service of the project. */
export function findOutsideBrokers(
  settings: readonly Setting[],
  service: ComposeService,
  { services }: ComposeModel,
): Address[] {
  const known = [
    ...Object.entries(services).flatMap(([name, each]) => listHostNames(name, each)),
    ...[...(service.links ?? []), ...listExtraHosts(service)].flatMap((each) => each.split(/[:=]/)),
    ...(service.network_mode === undefined ? [] : ['localhost', '127.0.0.1']),
  ].map((name) => name.toLowerCase());
  return listKafkaAddresses(settings).filter(({ host }) => !known.includes(host.toLowerCase()));
}

export const listKafkaAddresses = (settings: readonly Setting[]): Address[] =>
  listAddresses(settings).filter(isOfKafka);

const earlierInList = /(?:(?:\w+:\/\/)?[\w.-]+:\d+["']?, *["']?)+$/;

/** Few hosts prove anything, so the word right before the address must. MQTT has brokers too. */
function isOfKafka(address: Address): boolean {
  const label = getLabel(address)
    .replace(/(PLAINTEXT|\w*SSL|SASL_\w+):\/\/$/i, '')
    .replace(earlierInList, '');
  const name = /([\w.-]+)[\s=:"'[]*$/.exec(label)?.[1] ?? '';
  if (/bootstrap.?servers?$|kafka.(brokers?|broker.list)$/i.test(name)) return true;
  if (/^kafka/.test(address.host) && /9092$/.test(`${address.port}`)) return true;
  return (
    /(brokers?|broker.list|kafka(.(hosts?|servers?|url|addr(ess)?))?)$/i.test(name) &&
    /909\d$/.test(`${address.port}`)
  );
}

/** The name of the variable, and the text before the address in its line. */
export function getLabel({ place, kind, text, host, port }: Address): string {
  const line = text
    .slice(0, text.indexOf(`${host}:${port}`))
    .split('\n')
    .at(-1)!;
  return `${kind === 'variable' ? place : ''} ${line}`;
}

import { wrapText } from '../../base/text/words.ts';
import type { CurrentOutage } from '../../judge/analysis/timeouts/current-outages.ts';
import { isHang } from '../../judge/analysis/timeouts/failures.ts';
import { chooseLibrary } from '../../session/options/client-config.ts';
import { estimateOutages, type TimeoutSources } from '../../session/risks/outage-risks.ts';
import type { FoundSetup } from './original.ts';
import type { TestCluster } from './test-cluster.ts';

/** Lines of the project file, each with its reason. */
export interface ProposedObjectives {
  maxOutage: string;
  accept: string;
}

const exampleAccept =
  '# accept: { broker-hangs: { max-outage: 70s, of: [clients, service], why: we keep a timeout of 60 s } }';

/** Proposes objectives that the team's present timeouts can meet. */
export function proposeObjectives(found: FoundSetup, { mode, zones }: TestCluster): ProposedObjectives {
  const { brokerSettings: settings = {}, clientFile, client } = found;
  const defaults: TimeoutSources = {
    brokerFile: undefined,
    clientFile: undefined,
    overrides: {},
    clients: [],
    traits: { hasZones: zones.value !== undefined },
  };
  const ofBrokers = { ...defaults, brokerFile: { path: '', settings } };
  // Without a client file, a night has no test clients.
  const ofClients = clientFile && {
    ...ofBrokers,
    clientFile: { path: '', settings: clientFile.settings },
    clients: [client ?? chooseLibrary(clientFile, () => {})],
  };
  // A timeout that is not a number must not cost the estimates of the others.
  const outages = [ofClients ?? ofBrokers, ofBrokers, defaults]
    .map((sources) => estimateOutages(sources, mode.value, 0))
    .find(({ length }) => length > 0)!
    .toSorted((a, b) => b.atMostMs - a.atMostMs);
  const crash = outages.find(({ failure }) => !isHang(failure))!;
  const hang = outages.find(({ failure }) => isHang(failure));
  return {
    maxOutage: `${explain(crash, 'To see which timeouts a lower objective needs, change it and run "kafka-chaos recommend".')}\nmax-outage: ${chooseLimitSeconds(crash)}s`,
    accept:
      hang && chooseLimitSeconds(hang) > chooseLimitSeconds(crash) ? proposeAcceptance(hang) : exampleAccept,
  };
}

const chooseLimitSeconds = ({ atMostMs }: CurrentOutage): number => 5 * Math.ceil(atMostMs / 5_000);

const nameSetting = ({ setting }: CurrentOutage): string => `${setting.name}=${setting.current}`;

function explain(outage: CurrentOutage, advice: string): string {
  const { failure, atMostMs } = outage;
  const reason = `With ${nameSetting(outage)}, an outage can last ${atMostMs / 1_000} s if ${failure.title}.`;
  return wrapText(`${reason}\n${advice}`, 108)
    .map((line) => `# ${line}`)
    .join('\n');
}

/** Only a comment, because an acceptance raises a limit, and that is the team's decision. */
function proposeAcceptance(outage: CurrentOutage): string {
  const entry = `{ max-outage: ${chooseLimitSeconds(outage)}s, of: [clients], why: our clients have ${nameSetting(outage)} }`;
  return [
    explain(
      outage,
      'To shorten it, run "kafka-chaos recommend". To accept it instead, uncomment these lines.',
    ),
    '# accept:',
    ...outage.failure.essentials.map((experiment) => `#   ${experiment}: ${entry}`),
  ].join('\n');
}

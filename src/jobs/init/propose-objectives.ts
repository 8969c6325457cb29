import { wrapText } from '../../base/text/words.ts';
import type { CurrentOutage } from '../../judge/timeouts/current-outages.ts';
import { brokerCrash, listEssentials } from '../../judge/timeouts/failures.ts';
import { listWaitingParties } from '../../judge/timeouts/goals.ts';
import { combineSettings, readTeamFiles } from '../../kafka/access/team-files.ts';
import { readTeamClients } from '../../session/options/client-config.ts';
import { estimateOutages, type TimeoutSources } from '../../session/risks/outage-risks.ts';
import { readTeamTraits } from '../../session/team-traits.ts';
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
export function proposeObjectives(
  found: FoundSetup,
  { mode, zones, brokers }: TestCluster,
): ProposedObjectives {
  const { brokerSettings: settings = {} } = found;
  const defaults: TimeoutSources = {
    brokerFile: undefined,
    clientFile: undefined,
    overrides: {},
    clients: [],
    traits: { hasZones: zones.value !== undefined, provider: found.original.otherService },
  };
  const ofBrokers = { ...defaults, brokerFile: { path: '', settings } };
  const { client, clientConfig } = found;
  const ofClients = {
    ...ofBrokers,
    clientFile: { path: '', settings: combineSettings(readTeamFiles(found)) },
    clients: readTeamClients(found).applications.map((each) => each.client),
    traits: {
      ...defaults.traits,
      describedClients: readTeamTraits({ client, clientConfig }, {}).describedClients,
    },
  };
  // A timeout that is not a number must not cost the estimates of the others.
  const outages = [ofClients, ofBrokers, defaults]
    .map((sources) => estimateOutages(sources, mode.value, 0))
    .find(({ length }) => length > 0)!
    .toSorted((a, b) => b.atMostMs - a.atMostMs);
  const crash = outages.find(({ failure }) => failure.cause === brokerCrash.cause)!;
  const isSingle = brokers.value === 1;
  const longer = outages
    .filter(({ failure }) => failure.isOfConsumer || !isSingle)
    .filter((each) => chooseLimitSeconds(each) > chooseLimitSeconds(crash));
  const reason = isSingle
    ? '# If your only broker fails, the outage lasts until it is back. No run tests this.'
    : explain(
        [crash],
        'To see which timeouts a lower limit needs, change it and run "kafka-chaos recommend".',
      );
  const byCause = Map.groupBy(longer, ({ failure }) => failure.cause);
  const accept = Array.from(byCause.values(), ([longest]) => longest!);
  return {
    maxOutage: `${reason}\nmax-outage: ${chooseLimitSeconds(crash)}s`,
    accept: accept.length > 0 ? proposeAcceptance(accept) : exampleAccept,
  };
}

const chooseLimitSeconds = ({ atMostMs }: CurrentOutage): number => 5 * Math.ceil(atMostMs / 5_000);

const nameSetting = ({ setting }: CurrentOutage): string => `${setting.name}=${setting.current}`;

function explain(outages: readonly CurrentOutage[], advice: string): string {
  const reasons = outages.map(
    (each) =>
      `With ${nameSetting(each)}, an outage can last ${each.atMostMs / 1_000} s if ${each.failure.title}.`,
  );
  return wrapText([...reasons, advice].join('\n'), 108)
    .map((line) => `# ${line}`)
    .join('\n');
}

/** Only a comment, because an acceptance raises a limit, and that is the team's decision. */
function proposeAcceptance(outages: readonly CurrentOutage[]): string {
  const entries = outages.flatMap((outage) => {
    const { failure, situation } = outage;
    const names = listWaitingParties(failure, situation).flatMap((party) => listEssentials(failure, party));
    const why = outage.setting.library ? 'of: [clients], why: our clients have' : 'why: our brokers have';
    const entry = `{ max-outage: ${chooseLimitSeconds(outage)}s, ${why} ${nameSetting(outage)} }`;
    return [...new Set(names)].map((name) => `#   ${name}: ${entry}`);
  });
  const advice = 'To shorten it, run "kafka-chaos recommend". To accept it instead, uncomment these lines.';
  return [explain(outages, advice), '# accept:', ...entries].join('\n');
}

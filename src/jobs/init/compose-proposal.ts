/** Proposes the lines of the project file for the Compose project in the current folder or below it. */
import { EnvironmentError, UsageError } from '../../base/errors.ts';
import { shortenList } from '../../base/text/words.ts';
import { findKafka, type ProjectKafka } from '../../features/service/compose/brokers.ts';
import { type Client, listBuiltApplications, listClients } from '../../features/service/compose/clients.ts';
import { nameFiles } from '../../features/service/compose/files.ts';
import {
  type FoundProject,
  findComposeFile,
  findProject,
} from '../../features/service/compose/find-project.ts';
import type { ComposeModel } from '../../features/service/compose/model.ts';
import { selectServices } from '../../features/service/compose/plan.ts';
import { type Connector, chooseChain } from './compose/chain.ts';
import { findConnectors, hasRegistration, proposeRegistration } from './compose/connectors.ts';
import { describeDevelopmentKafka } from './compose/development-kafka.ts';
import { formatLines, type Line } from './compose/line.ts';
import { proposeInput, proposeResults } from './compose/records.ts';
import type { DevelopmentKafka } from './original.ts';

export interface ComposeProposal {
  /** Comments, because only the team knows its records and tables. Missing if the project cannot be used. */
  text?: string;
  note: string;
  /** Missing if the project has no Kafka, or cannot be read. */
  kafka?: DevelopmentKafka | undefined;
}

export async function proposeCompose(): Promise<ComposeProposal | undefined> {
  if (findComposeFile() === undefined) return undefined;
  let kafka: DevelopmentKafka | undefined;
  try {
    const project = await findProject();
    kafka = describeDevelopmentKafka(project);
    return { ...(await proposeLines(project)), kafka };
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof EnvironmentError)) throw error;
    return { note: `No service of your Compose project is proposed: ${error.message}.`, kafka };
  }
}

/** @throws UsageError if the project is ambiguous, or does not use Kafka in a way that a run can replace */
export async function proposeLines(project: FoundProject): Promise<ComposeProposal> {
  const { file, model, guess, rivals = [], problem } = project;
  if (problem) throw problem;
  const name = nameFiles(file);
  if (rivals.length > 0)
    throw new UsageError(
      `there are several projects with Kafka (${shortenList([file, ...rivals].map(nameFiles).join(', '), 3)}); delete the project file, and run init again with your choice in COMPOSE_FILE`,
    );
  const kafka = findKafka(model, name);
  const { clients, connectors } = findCandidates(model, kafka, name);
  const { chain, line } =
    clients.length > 0 ? chooseChain(clients, connectors) : { chain: [], line: commandLine };
  const flow = { model, clients, chain };
  const text = formatLines([
    { key: 'compose', value: file, guess },
    line,
    ...proposeRegistration(flow, connectors),
    ...proposeInput(flow),
    ...proposeResults(flow),
  ]);
  const services = (chain.length > 0 ? chain : clients).map((each) => each.name);
  const refusal = await explainRefusal(project, services.length > 0 ? services : [undefined]);
  const start =
    services.length > 0
      ? `To test a service of ${name},`
      : `No application in ${name} uses Kafka, so your service probably runs as a command. To test it,`;
  return {
    text,
    note: refusal
      ? `The proposed lines for ${name} cannot run yet: ${refusal}.`
      : `${start} enable the proposed lines in the project file. Check each "guess", and complete each "fill in".`,
  };
}

const commandLine: Line = {
  key: 'service-command',
  value: 'COMMAND',
  fillIn: 'the command that starts your service; it gets KAFKA_BOOTSTRAP_SERVERS',
};

/** @returns no clients if the file has only what the service needs, but not the service itself */
function findCandidates(
  model: ComposeModel,
  kafka: ProjectKafka,
  file: string,
): { clients: Client[]; connectors: Connector[] } {
  const named = listClients(model, kafka);
  const connectors = named.some(({ isConnect }) => isConnect) ? findConnectors(model) : [];
  // Many files for development come with a Connect worker that runs nothing.
  const isIdle = ({ isConnect, isBuilt }: Client): boolean =>
    isConnect && !isBuilt && connectors.length === 0 && !hasRegistration(model);
  const clients = named.filter((each) => !isIdle(each));
  if (clients.length > 0) return { clients, connectors };
  const built = listBuiltApplications(model, kafka);
  if (built.length > 0 && kafka.brokers.length === 0)
    throw new UsageError(`${file} has no Kafka broker, and no service has the address of one`);
  return { clients: built, connectors };
}

/** @returns undefined if a run would accept any of the services, where undefined stands for a command */
async function explainRefusal(
  { file, model }: FoundProject,
  services: readonly (string | undefined)[],
): Promise<string | undefined> {
  let refusal: string | undefined;
  for (const service of services) {
    try {
      await selectServices({ file, service, urls: [] }, model, new AbortController().signal);
      return undefined;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      refusal ??= error.message;
    }
  }
  return refusal;
}

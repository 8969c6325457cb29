import type { ClientRole, ClientSettings } from '../../../kafka/clients/library.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import type { ProgramContainers } from '../../../model/cluster/built-program.ts';
import type { Cluster } from '../../../model/cluster/cluster.ts';
import type { Settings } from '../../../model/cluster/settings.ts';
import type { ProjectRequest } from '../compose/project.ts';
import type { Guarantee } from '../events.ts';
import type { ServiceRun } from './current-run.ts';
import type { OutputOptions } from './outputs.ts';
import type { RecordOptions } from './records.ts';

export interface ServiceOptions extends OutputOptions, RecordOptions {
  /** Topics, one URL, or `commandInlet`. */
  input: readonly string[];
  inputCommand?: string | undefined;
  returnedId?: string | undefined;
  afterStart?: readonly string[] | undefined;
  /** A command line for the shell. Missing for a service that runs already. */
  command?: string | undefined;
  /** The name of a built-in service. */
  known?: string | undefined;
  allowedHosts?: readonly string[] | undefined;
  /** Where the command of a built-in service runs, if not on this machine. */
  containers?: ProgramContainers | undefined;
  /** Instead of a command. */
  project?: ProjectRequest | undefined;
  instances: number;
  /** The URL of a registry with Confluent's API. */
  schemaRegistry?: string | undefined;
  rate: number;
  /** Whether a slow service gets a lower rate. */
  fitsRate?: boolean | undefined;
  /** Whether earlier nights had this rate, so that it is lowered only if the service cannot keep up. */
  isRateOfBaseline?: boolean | undefined;
  /** Missing if the requests of the service decide. */
  expect?: Guarantee | undefined;
  anyOrder: boolean;
  /** Default: if exactly once is expected. */
  abortedInput?: boolean | undefined;
  /** Why an instance may have the results on its own disk. */
  mayHoldResults?: string | undefined;
  /** Why an instance may be unable to start with an empty disk. */
  mayNeedDisk?: string | undefined;
  /** After this time without any output, the service is stuck. */
  patienceMs: number;
  /** Whether to skip the wait for late duplicates, if they are allowed. */
  isLight?: boolean | undefined;
  /** Whether to wait for minutes if only that shows a guarantee, as with rare commits. */
  isPatient?: boolean | undefined;
}

export interface ServiceContext extends ServiceRun {
  cluster: Pick<Cluster, 'access' | 'clientAccess' | 'compose' | 'wire' | 'journal' | 'watched'>;
  admin: Admin;
  /** For topics that do not exist. Without it, they have to. */
  shape?: Omit<TopicSpec, 'name'> | undefined;
  /** The service gets them in its environment. */
  clientSettings?: Record<ClientRole, ClientSettings>;
  /** Those of `--set`, which the requests of a team's service must not contradict. */
  requiredSettings?: Settings | undefined;
}

import type { ClientSettings } from '../../../kafka/clients/library.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { ProjectControl, ServiceControl } from '../../../model/cluster/service-control.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import type { Stage } from './current-run.ts';
import type { FollowedChain } from './follow-chain.ts';
import type { ServiceParts } from './parts.ts';
import type { WireRecorder } from './record-wire.ts';
import type { ServiceTopic } from './topics.ts';

/** What the warm-up has started and learned. */
export interface WarmService
  extends ServiceParts,
    Pick<ServiceControl, 'group' | 'output' | 'store' | 'startMs' | 'nextTopic' | 'hasOtherClients'>,
    ProjectControl {
  stage: Stage;
  wire: WireRecorder;
  admin: Admin;
  access: Access;
  relay: ServiceTopic | undefined;
  /** The topics that the observed consumer group reads. */
  read: readonly ServiceTopic[];
  followed?: FollowedChain | undefined;
  began: BodyOf<'pipeline-began'>;
  /** How many inputs of each run are in an aborted transaction. */
  abortedInputs: number;
  /** Whether duplicates are allowed, and worth only a brief wait. */
  isBrief: boolean;
  /** Whether its commits and its group are worth a wait of minutes. */
  isPatient: boolean;
  /** As the team has stated them. */
  consumerSettings?: ClientSettings | undefined;
  resources: AsyncDisposable;
}

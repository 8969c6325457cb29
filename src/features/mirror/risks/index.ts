import type { Gap } from '../../../base/gap.ts';
import { isHidden } from '../../../kafka/setup/check-values.ts';
import { findForm, mirrorForms } from '../../../model/cluster/setting-forms.ts';
import { type AddedRisks, formatSome, getNames, type RealSetup } from '../../../session/risks/rule.ts';
import { placeholderReason } from '../../../session/risks/unread-values.ts';
import { readMirrorFlows } from '../run/config-file.ts';
import type { MirrorFile } from '../run/options.ts';
import { hasInternalSuffix, matchCopiedTopics, readFlowSetting, readMirrorFilter } from './filters.ts';
import {
  findGroup,
  listOutgoingFlows,
  listOwnTopics,
  mirrorAcks,
  mirrorLoop,
  mirrorRecordSize,
  mirrorReplicas,
  offsetsNotMirrored,
  topicsNotMirrored,
} from './rules.ts';

declare module '../../../base/extension-types.ts' {
  interface AddedSetup {
    /** The first flow begins at this cluster. Empty or missing without a mirror. */
    flows?: readonly MirrorFile[];
  }
}

export const risks: AddedRisks = {
  rules: {
    'topics-not-mirrored': topicsNotMirrored,
    'mirror-loop': mirrorLoop,
    'mirror-replicas': mirrorReplicas,
    'mirror-acks': mirrorAcks,
    'mirror-record-size': mirrorRecordSize,
    'offsets-not-mirrored': offsetsNotMirrored,
  },
  hasFiles: ({ mirrorConfig }) => mirrorConfig !== undefined,
  read({ mirrorConfig, mirrorVersion }, nodes) {
    const flows = mirrorConfig === undefined ? [] : readMirrorFlows(mirrorConfig, () => {});
    return {
      flows: flows.map((flow) => ({ ...flow, version: mirrorVersion ?? flow.version ?? nodes.version })),
    };
  },
  listUnread: (setup) => listUnread(setup).map((gap) => gap && { ...gap, isMinorInUpgrade: true }),
  listUnknowns: (setup) => [
    listOutgoingFlows(setup).some((flow) => (readMirrorFilter(flow, 'group')?.written ?? '.*') !== '.*') && {
      subject: "whether MirrorMaker's filter covers all of your consumer groups",
      reason: 'your files do not list them',
      isMinorInUpgrade: true,
    },
  ],
  listUntested: ({ flows = [] }, experiments) =>
    flows.length > 0 && experiments.every(({ workload }) => !workload.mirror)
      ? [{ subject: 'a failover with mirror-config', reason: 'only "run --suite regions" tests it' }]
      : [],
};

const knownPolicy = /\.(Default|Identity)ReplicationPolicy$/;

function listUnread(setup: RealSetup): (Gap | false)[] {
  const { flows = [], clients } = setup;
  const hidden = flows
    .flatMap(({ settings }) => Object.entries(settings))
    .flatMap(([key, value]) => (findForm(mirrorForms, key) && isHidden(key, value) ? key : []));
  const policies = flows.flatMap((flow) => readFlowSetting(flow, 'replication.policy.class') ?? []);
  const canReturn = flows.some(({ target }) => target === flows[0]!.source);
  const reason = 'kafka-chaos cannot evaluate its filter';
  const uncertain = listOutgoingFlows(setup)
    .filter(({ version }) => version === undefined)
    .flatMap((flow) =>
      getNames(listOwnTopics(setup)).filter(hasInternalSuffix).filter(matchCopiedTopics(flow)),
    );
  return [
    ...Array.from(new Set(hidden), (key) => ({ subject: `MirrorMaker's ${key}`, reason: placeholderReason })),
    flows.some((flow) => readMirrorFilter(flow, 'topic') === undefined) && {
      subject: 'which topics MirrorMaker copies',
      reason,
    },
    uncertain.length > 0 && {
      subject: `whether MirrorMaker copies ${formatSome(uncertain)}`,
      reason:
        'versions before 4.0 skip names that end in "internal", and its version is unknown (set mirror-version)',
    },
    listOutgoingFlows(setup).some((flow) => readMirrorFilter(flow, 'group') === undefined) && {
      subject: 'which consumer groups MirrorMaker copies',
      reason,
    },
    flows.length > 0 &&
      findGroup(clients) === null && {
        subject: 'whether MirrorMaker copies the offsets of your consumer group',
        reason: 'its id has a placeholder, quotes or a comment',
      },
    canReturn &&
      policies.some((name) => !knownPolicy.test(name)) && {
        subject: 'whether MirrorMaker copies records in a loop',
        reason: 'kafka-chaos does not know your replication.policy.class',
      },
  ];
}

import type { StepInput } from '../../../runner/method.ts';
import type { Part, UpgradePlan } from '../model/plan.ts';

/**
 * What happens beside the parts of a plan, by their names: `controllers`, `brokers`, `features`,
 * `protocol`, and the phases of a migration.
 */
interface Beside {
  meanwhile?: Readonly<Record<string, StepInput[] | undefined>>;
  /** Nodes that are not restarted. */
  skippedNodes?: Readonly<Record<string, string[] | undefined>>;
}

/**
 * @param options.first what happens beside the attempt that is rolled back
 * @param options.isCompared whether the content of the cluster is compared with that before the upgrade
 */
export function createMethod(
  { preparation, attempt, rollback, final }: UpgradePlan,
  { first = {}, isCompared, ...beside }: Beside & { first?: Beside; isCompared: boolean },
): StepInput[] {
  const compare: StepInput[] = isCompared ? [{ do: 'compare-inventory' }] : [];
  // Raised features may add configurations: Kafka 4.1 sets min.insync.replicas (KIP-966).
  const compareAfterFeatures: StepInput[] = isCompared ? [{ do: 'compare-inventory', judged: false }] : [];
  const forward = [...preparation, ...final];
  const steps = forward.map((part, index): StepInput[] => {
    // A migration and the upgrade after it both have a part `controllers`.
    const isFirstOfName = forward.findIndex((each) => nameOf(each) === nameOf(part)) === index;
    const step = toStep(part, isFirstOfName ? beside : {});
    if (part.do === 'finalize') return [step, ...compareAfterFeatures];
    // A later upgrade changes some defaults on purpose, so a new topic is compared only here.
    if (isCompared && nameOf(part) === 'finalized')
      return [step, { do: 'compare-inventory', newTopic: true }];
    const isLastOfKind = forward[index + 1]?.do !== part.do;
    return isLastOfKind ? [step, ...compare] : [step];
  });
  return [
    ...steps.slice(0, preparation.length).flat(),
    ...[...attempt, ...rollback].map((part) => toStep(part, first)),
    ...(rollback.length > 0 ? compare : []),
    ...steps.slice(preparation.length).flat(),
  ];
}

function toStep(part: Part, { meanwhile = {}, skippedNodes = {} }: Beside): StepInput {
  const name = nameOf(part);
  return {
    ...part,
    ...(meanwhile[name] !== undefined && { meanwhile: meanwhile[name] }),
    ...(skippedNodes[name] !== undefined && { skippedNodes: skippedNodes[name] }),
  } as StepInput;
}

/** The name with which `--fault-in` refers to a part. */
export function nameOf(part: Part): string {
  if (part.do === 'roll') return `${part.role}s`;
  if (part.do === 'finalize') return 'features';
  if (part.do === 'raise-protocol') return 'protocol';
  return part.do === 'migrate' ? part.phase : 'rollback';
}

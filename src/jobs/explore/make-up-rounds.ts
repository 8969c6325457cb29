import { sum } from 'd3-array';
import { findFault } from '../../faults/index.ts';
import type { CheckedUse } from '../../runner/fault-use.ts';
import type { Random } from '../../runner/random.ts';
import type { ScheduledFault } from '../../runner/steps/schedule.ts';
import { nameFault } from './coverage.ts';
import { isCounted, isOfKafka, noWaitMs, splitRounds } from './rounds.ts';
import type { Search } from './search-file.ts';
import { endsInstance, isStartupFault } from './service-menu.ts';

type Round = readonly CheckedUse[];

/** More rounds would save little time between runs, and make a finding slower to reduce. */
const roundsPerSchedule = 4;
const maxAttempts = 20;
/** A restart turns a wrong state in memory into lost records, and allows a startup fault at no cost. */
const restartWeight = 3;
/** Longer than the interval of automatic commits, and than the session of a broker. */
const durationsMs = { service: 6_000, kafka: 12_000 };

/** Makes up the rounds for a service, and prefers faults that have not overlapped yet. */
export function makeUpRounds(
  choices: readonly CheckedUse[],
  random: Random,
  { runs, findings }: Pick<Search, 'runs' | 'findings'>,
): ScheduledFault[] {
  const earlier: Round[] = runs.flatMap(({ faults }) => splitRounds(faults));
  // A known violation would hide new ones in the same run.
  const isKnown = (round: Round): boolean =>
    findings.some(({ shortest }) =>
      shortest?.faults.every((use) => round.map(nameFault).includes(nameFault(use))),
    );
  const faults: ScheduledFault[] = [];
  for (let n = 0; n < roundsPerSchedule; n++) {
    let attempts = 0;
    do earlier.push(chooseRound(choices, random, earlier));
    while (isKnown(earlier.at(-1)!) && ++attempts < maxAttempts);
    const atMs = sum(faults, ({ forMs }) => forMs);
    faults.push(...earlier.at(-1)!.map((use) => ({ ...use, atMs, forMs: getDurationMs(use) })));
  }
  return faults;
}

/** Kafka's faults count as one: they are many and slow, and look alike to a service. */
const nameGroup = (use: CheckedUse): string => (isOfKafka(use) ? 'kafka' : nameFault(use));
const hitsInstance = ({ fault }: CheckedUse): boolean => findFault(fault).needsService === 'instance';

function chooseRound(choices: readonly CheckedUse[], random: Random, earlier: readonly Round[]): Round {
  const named = earlier.map((round) => round.map(nameGroup));
  const count = (...uses: CheckedUse[]): number => {
    const names = uses.map(nameGroup);
    return named.filter((round) => names.every((name) => round.includes(name))).length;
  };
  const pickOfEach = (uses: Round, name: (use: CheckedUse) => string): CheckedUse[] =>
    Array.from(Map.groupBy(uses, name).values(), (group) => random.pick(group));
  const pickLowest = (uses: Round, rate: (use: CheckedUse) => number): CheckedUse[] =>
    random
      .shuffle(uses)
      .sort((a, b) => rate(a) - rate(b))
      .slice(0, 1);

  const candidates = pickOfEach(choices, nameGroup).filter((use) => !isStartupFault(use));
  const first = random.pick(
    pickOfEach(candidates, ({ fault }) => fault).flatMap((use) =>
      Array<CheckedUse>(endsInstance(use) ? restartWeight : 1).fill(use),
    ),
  );
  const partners = candidates.filter((use) => !hitsInstance(use) && nameVictim(use) !== nameVictim(first));
  const second = pickLowest(partners, (use) => count(first, use) * earlier.length + count(use));
  const mayRejoin = endsInstance(first) || !choices.some(endsInstance);
  const third = mayRejoin ? pickLowest(choices.filter(isStartupFault), (use) => count(use)) : [];
  return [...third, ...second, first].sort((a, b) => getPosition(a) - getPosition(b));
}

/** Of two faults with the same victim, only the first would have an effect. */
const nameVictim = (use: CheckedUse): string => `${use.with.api ?? findFault(use.fault).needsService}`;

/** `heal` takes the newest request fault, so counted ones come first. A dead instance notices no fault. */
function getPosition(use: CheckedUse): number {
  if (use.fault === 'request') return isCounted(use) ? 0 : 1;
  if (hitsInstance(use)) return 4;
  // The proof of a store fault needs inputs, which a fault of Kafka can hold back.
  return isOfKafka(use) ? 3 : 2;
}

function getDurationMs(use: CheckedUse): number {
  if (endsInstance(use) || isStartupFault(use)) return noWaitMs;
  return durationsMs[isOfKafka(use) ? 'kafka' : 'service'];
}

/** Reads stored files of earlier versions. Each step translates one version of a format to the next one. */
import {
  renameExperiment,
  renameFields,
  renameGroupMeasure,
  renameGuarantee,
  renameOutcome,
  renameStoredOption,
  renameSuite,
} from './names.ts';
import {
  readEventSentences,
  readGapSentences,
  readSelection,
  readSentences,
  type Stored,
} from './sentences.ts';
import { renameService } from './service.ts';

const steps: Readonly<Record<string, (stored: Stored) => Stored>> = {
  'kafka-chaos/run/1': translateRun1,
  'kafka-chaos/run/2': translateRun2,
  'kafka-chaos/run/3': (run) => ({ ...readSentences(renameService(run)), schema: 'kafka-chaos/run/4' }),
  'kafka-chaos/suite/2': translateSuite2,
  'kafka-chaos/suite/3': translateSuite3,
  'kafka-chaos/suite/4': translateSuite4,
  'kafka-chaos/timeline/1': (timeline) => ({ ...renameService(timeline), schema: 'kafka-chaos/timeline/2' }),
};

/** Translates a stored file to the present version of its format. */
export function translate(stored: Stored): Stored {
  const step = steps[stored?.schema];
  if (step !== undefined) return translate(step(stored));
  // The first files of suite/5 have no selection either.
  const isSuite = stored?.schema === 'kafka-chaos/suite/5';
  return readGapSentences(isSuite ? { ...readSelection(stored.what, stored.runs), ...stored } : stored);
}

// A damaged file may lack any field. The schema of the present version reports the first one.
function translateRun1(stored: Stored): Stored {
  const run = renameFields(stored);
  const { produce, consume, admin, newClients, clients, controllers = { epochs: [] }, harness } = run;
  const applications = Object.entries<Stored>(clients ?? {}).map(([name, client]) => [
    name,
    { ...client, produce: addMissingCounts(client?.produce) },
  ]);
  return {
    ...run,
    schema: 'kafka-chaos/run/2',
    outcome: renameOutcome(run.outcome),
    produce: addMissingCounts(produce),
    consume: addMissingCounts(consume),
    admin: addMissingCounts(admin),
    newClients: addMissingCounts(newClients),
    clients: Object.fromEntries(applications),
    controllers,
    verdicts: run.verdicts?.map(translateJudgement),
    expectations: run.expectations?.map(translateJudgement),
    harness: { processors: { busy: null, stolen: null }, ...harness },
  };
}

/** The first runs did not count these. */
const addMissingCounts = (availability: Stored = null) =>
  availability && { longestMaskedMs: 0, totalMaskedMs: 0, notSent: 0, ...availability };

/** The result of a checker or an expectation. */
const translateJudgement = (judged: Stored) => ({
  ...judged,
  name: renameGuarantee(judged?.name),
  outcome: renameOutcome(judged?.outcome),
});

function translateRun2(run: Stored): Stored {
  const { consume } = run;
  return {
    ...run,
    schema: 'kafka-chaos/run/3',
    consume: null,
    groups: consume == null ? {} : { kafkajs: consume },
    expectations: run.expectations?.map(translateExpectation),
  };
}

const translateExpectation = (expectation: Stored) =>
  expectation?.measure === undefined
    ? expectation
    : { ...expectation, measure: renameGroupMeasure(expectation.measure) };

/** Translates the facts in the header of a history. Version 3 has the measures of run/3. */
export function translateFacts(version: number, facts: Stored): Stored {
  const renamed = readGapSentences(readSentences(renameService(renameFields(facts))));
  if (version >= 3) return renamed;
  return { ...renamed, expectations: renamed?.expectations?.map(translateExpectation) };
}

/** Translates an entry of a history before version 4. */
export const translateEntry = <T extends { kind: string }>(entry: T): T =>
  entry.kind.startsWith('fault-') ? renameService(entry) : readEventSentences(entry);

/** Translates the options of a search, which are compared as text. */
export const translateRequest = (request: string): string =>
  request.replaceAll(/(?<=[{,]")\w+(?=":)/g, renameStoredOption);

function translateSuite2(stored: Stored): Stored {
  const { sweep, runs, ...suite } = renameFields(stored);
  return {
    ...suite,
    schema: 'kafka-chaos/suite/3',
    runs: runs?.map((run: Stored) => ({ ...run, outcome: renameOutcome(run?.outcome) })),
    ...(sweep && { sweep: { ...firstSweep, ...sweep } }),
  };
}

/** What the first sweeps measured. */
const firstSweep = {
  measure: 'produce.longestMs',
  alarms: ['controllers.changes', 'replication.leaderChanges'],
};

function translateSuite3({ sweep, ...suite }: Stored): Stored {
  const measure = sweep?.measure && renameGroupMeasure(sweep.measure);
  return { ...suite, schema: 'kafka-chaos/suite/4', ...(sweep && { sweep: { ...sweep, measure } }) };
}

function translateSuite4({ runs, ...suite }: Stored): Stored {
  const what = suite.what?.replace?.(/(?<=^suite ).*/, renameSuite).replaceAll(/[\w-]+/g, renameExperiment);
  return {
    ...readSentences(renameService(suite)),
    schema: 'kafka-chaos/suite/5',
    what,
    // A packed run has a version of its own.
    runs: runs?.map?.((each: Stored) => ({ ...each, experiment: renameExperiment(each?.experiment) })),
  };
}

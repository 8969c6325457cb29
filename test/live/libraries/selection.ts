/**
 * Each library has a real run in this suite or in ../track-record. To run all libraries here, which takes
 * more than an hour, set ALL_LIBRARIES.
 */
import { type ServiceLibrary, serviceLibraries } from '../../../src/model/cluster/libraries/index.ts';
import { type ExperimentName, experiments } from './expected.ts';

const runsAll = Boolean(process.env.ALL_LIBRARIES);

/** A remedy for a silent broker, and one for a long session. */
export const withRemedies: [ServiceLibrary, readonly ExperimentName[]][] = runsAll
  ? serviceLibraries.map((library) => [library, experiments])
  : [
      ['sarama', ['broker-hangs']],
      ['franz-go', ['service-crashes']],
    ];

export const withTriggers: readonly ServiceLibrary[] = runsAll
  ? serviceLibraries
  : ['aiokafka', 'platformatic'];

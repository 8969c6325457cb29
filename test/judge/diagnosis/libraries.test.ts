/** The stored runs of each library with its defaults, and the answers that were derived from its source. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { serviceLibraries } from '../../../src/model/cluster/libraries/index.ts';
import { reference } from '../../findings/stored-runs.ts';
import { type ExperimentName, expected } from '../../live/libraries/expected.ts';

test.for(serviceLibraries)(
  '%s gets a true cause for each long outage, and a setting against it',
  (library) => {
    const { experiments, causes } = diagnose(readResults(join(reference, 'libraries', library, 'defaults')));
    const failed = experiments.filter(({ outcome }) => outcome === 'failed');
    expect(failed).not.toEqual([]);
    for (const { experiment, causes: ids } of failed) {
      const answer = expected[library][experiment as ExperimentName];
      const about = `${experiment}: ${answer.why}`;
      expect(ids, about).toEqual([
        expect.toBeOneOf(answer.causes.map((kind) => `service-wait/service/${kind}`)),
      ]);
      // The advice for kafka-go also names the struct that has the setting.
      const changed = causes
        .find(({ id }) => id === ids[0])!
        .changes.map(({ name }) => name.replace(/^ReaderConfig\./, ''));
      expect(changed, about).toContainEqual(expect.toBeOneOf(answer.settings));
    }
  },
);

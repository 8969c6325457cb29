import type { Defect } from '../../../src/model/defects/defect.ts';

/** A serious defect of all brokers from 3.3 on, unless `fields` say otherwise. */
export const createDefect = (fields: Partial<Defect> = {}): Defect => ({
  id: 'KAFKA-100',
  component: 'broker',
  effect: 'A broker stops.',
  harm: 'stops-node',
  likelihood: 'common',
  recovery: 'restart',
  during: 'operation',
  needs: [],
  introduced: ['3.3.0'],
  fixed: [],
  evidence: 'The test says so.',
  ...fields,
});

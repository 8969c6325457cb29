/** Writes a record that a service does not expect. Its offset is the proof. */
import { z } from 'zod';
import { EnvironmentError } from '../../../../base/errors.ts';
import { skipFault } from '../../../../faults/damage.ts';
import { defineFault } from '../../../../faults/fault.ts';
import { oddRecordKinds, oddRecordNames } from '../../odd-records.ts';

export const oddRecord = defineFault({
  kind: 'odd-record',
  summary:
    'writes an invalid, a repeated or an unusual record to the topic that the service reads; needs no healing',
  target: 'cluster',
  needs: [],
  needsService: 'input',
  isMomentary: true,
  explainHarm: () => 'it writes a record that can break the other consumers of your input topic',
  parameters: z.strictObject({
    is: z
      .enum(oddRecordKinds)
      .default('invalid')
      .describe(
        'invalid (no parser accepts its value), repeated (a second copy of a recent input), tombstone (its value is null), empty-value, keyless, empty-object (the JSON value {}) or unknown-schema (an id that no schema registry has)',
      ),
  }),
  async inject({ service }, _, { is }) {
    if (!service?.input.length)
      throw new EnvironmentError(
        'the fault cannot hit your service, because kafka-chaos found no single topic from which it reads the inputs; put {id} into a field of --record that reaches the topic',
      );
    const written = await service.sendOddInput(is);
    if (written === undefined) throw new EnvironmentError(`Kafka did not acknowledge ${oddRecordNames[is]}`);
    if ('obstacle' in written) return skipFault(oddRecordNames[is], written.obstacle);
    return { evidence: { of: 'input', is, ...written }, undo: async () => {}, awaitHealed: async () => ({}) };
  },
});

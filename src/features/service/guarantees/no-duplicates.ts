import { formatCount, pluralize } from '../../../base/text/words.ts';
import { broken, heldIfCaughtUp, type ServiceGuarantee } from './guarantee.ts';

export const noDuplicates = {
  id: 'no-duplicates',
  subject: 'whether your service duplicates inputs',
  field: 'duplicated',
  explainedBy: ['damage'],
  judge(records) {
    const { expect, problems, duplicated, lost, inputs } = records;
    if (expect !== 'exactly-once' || problems !== null) return undefined;
    if (duplicated === 0) return heldIfCaughtUp(records, 'no input came out twice');
    const ofAll = lost ? '' : ` of ${pluralize(inputs, 'input')}`;
    return broken(duplicated, `duplicated ${formatCount(duplicated)}${ofAll}`);
  },
} as const satisfies ServiceGuarantee;
